# Stands in for what the server's tutorial does as root or in a browser.

export AUTHORITY_VARIABLES
export CURL_CA_BUNDLE=$SSL_CERT_FILE

# `--start` runs these programs, so shell functions would not do. The service runs the installed unit's own command.
mkdir programs /mnt/nas/voting
program() { printf '#!/bin/bash\n%s\n' "$2" >"programs/$1" && chmod +x "programs/$1" || exit; }
program useradd :
program chown :
program cp 'cat "$1" >~/voting.service'
program systemctl '[[ $1 == enable ]] || exit 1
  $(sed -n "s/^ExecStart=//p" ~/voting.service) &>~/service.log &
  echo $! >~/service.pid'
PATH=$PWD/programs:$PATH
programs/chown || exit # if these cannot run, the real ones would
trap 'kill -KILL "$(<~/service.pid)"' EXIT

password='correct horse battery staple'
api() { curl --silent --fail "${@:2}" "https://vote.example.org$1"; }

# Opens the first administrator's link, fills in its form, and sets up the copy.
set_up() {
  jq -n --arg token "$(sed -n 's/.*welcome#//p' welcome)" '{$token, email: "secretary@example.org", name: "Secretary"}' |
    api /auth/welcome --json @- |
    jq --arg password "$password" '{token: .password_token, $password}' |
    api /auth/password --json @- >/dev/null
  token=$(jq -n --arg password "$password" '{email: "secretary@example.org", $password}' | api /auth/login --json @- | jq -r .access_token)
  api /network/copy/setup --oauth2-bearer "$token" --request PUT --json '{"place": {"to": "/mnt/nas/voting"}}' | jq -r .recovery_key >key
}

copy_is_current() {
  for _ in {1..300}; do
    [[ $(api /network/copy --oauth2-bearer "$token" | jq -r .state) != current ]] || return 0
    sleep 0.1 # poll interval
  done
  return 1
}

# Keeps that link, and types the password and the recovery key. The rehearsal must leave the copy running.
voting() {
  case $1 in
    serve) command voting "$@" | tee welcome && return "${PIPESTATUS[0]}" ;;
    login) set_up && command voting "$@" <<<"$password" ;;
    backup) copy_is_current && command voting "$@" <key && copy_is_current ;;
    *) command voting "$@" ;;
  esac
}
