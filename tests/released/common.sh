# What the scripts that record a release have in common. They source it, with their arguments PROGRAM and FOLDER.
set -euo pipefail
program=$(realpath "$1") out=$(realpath "$2") here=$(realpath "$(dirname "$0")")
photo=$here/../../../voting-gateway/tests/photos/progressive.jpg
work=$(mktemp -d)
trap 'kill -9 $(jobs -p) 2>/dev/null || true; rm -rf "$work"' EXIT
cd "$work"

# Years ago: whatever can expire has expired before the first test, and no machine's clock is behind the last block.
ago=$(($(date +%s) - $(date -d 2023-03-01T09:00Z +%s)))
voting=(env "LD_PRELOAD=$(faketime now printenv LD_PRELOAD)" "FAKETIME=-$ago" FAKETIME_DONT_FAKE_MONOTONIC=1 "$program")
export VOTING_URL=http://localhost:8123
password="correct horse battery staple"

as() { VOTING_STATE_DIR=$PWD/$1 "${voting[@]}" "${@:2}"; }
post() { curl -fsS --json @- "$VOTING_URL$1"; }
note_links() { # a title and its id
  curl -fsS --oauth2-bearer "$token" "$VOTING_URL/elections/$2/links" |
    jq --arg title "$1" --arg id "$2" '{($title): (.links | map({(.label): "/vote/\($id)#\(.code)"}) | add)}' >> links
}
link() { jq -ser --arg title "$1" --arg member "$2" 'env.VOTING_URL + add[$title][$member]' links; }
vote() { as "member-$2" vote "$(link "$1" "$2")" "${@:3}"; } # a title, a member's number and the choice
draft() {
  id=$(as admin elections create --title "$1" --candidate Ada --candidate Bob --closes +36500d "${@:2}" --output json | jq -r .id)
  as admin voters fill "$id" --members
}
begin() {
  for step in publish open; do as admin elections $step "$id"; done
  note_links "$1" "$id"
}
keep_bundle() { # a title and a name
  as admin export "$1" --force -o "$out/$2.bundle"
  as admin verify "$out/$2.bundle" --output json | jq -c .summary > "$out/$2.json"
}

sign_up() { # a server's folder, and the name of a new administrator
  invitation=$(as "$2" people add "$2@example.com" --role admin --config "$1/voting.toml" | tail -1)
  jq -n --arg token "${invitation##*#}" --arg password "$password" '{$token, $password}' | post /auth/password
  as "$2" login --email "$2@example.com" <<< "$password"
}
set_up() { # a server's folder, and its organisation
  as admin serve --init "$1" --organisation "$2" --listen "127.0.0.1:${VOTING_URL##*:}"
}
keep_copy() { # a server's folder; the continuous copy goes beside it
  mkdir "$1/../copy"
  sed -i 's|^\[backup\]$|&\nto = "../copy"\nwait = true|' "$1/voting.toml"
}
recovery_key() { as admin backup key --config "$1/voting.toml" --output json | jq -r .recovery_key; }
start() { # a server's folder
  "${voting[@]}" serve --config "$1/voting.toml" &
  server=$!
  curl -fs --retry 30 --retry-delay 1 --retry-all-errors "$VOTING_URL/readyz"
  sign_up "$1" admin
  token=$(jq -n --arg password "$password" '{email: "admin@example.com", $password}' | post /auth/login | jq -r .access_token)
}
crash() {
  kill -9 "$@"
  wait "$@" || true
}
pack() { # an archive's name, and its contents; the service's file is left out, because it names this folder
  tar --create --sort=name --owner=0 --group=0 --mtime=2023-03-01 --exclude={voting.service,backup.sock} "${@:2}" | xz -9e > "$out/$1.tar.xz"
}
