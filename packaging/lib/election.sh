# shellcheck shell=bash
# A small election, with which every way to install is tried. The script defines `ann`: the command `voting` as she runs it, in a folder
# that she can write to.

# open_election COMMAND…: Ann becomes an administrator, opens an election and votes. The command is `voting people add --config …` on the
# machine of the server.
open_election() {
  local link password="correct horse battery staple"
  link=$("$@" ann@example.org --role admin --output json | jq -er .link)
  jq -n --arg token "${link#*#}" --arg password "$password" '$ARGS.named' \
    | curl -sSf --json @- "${VOTING_URL:-http://localhost:8000}/auth/password"
  ann --quiet login --email ann@example.org <<<"$password"
  ann --quiet elections create --title Chair --candidate Ada --candidate Grace --open
  ann --quiet voters add Chair - <<<$'email,name\nann@example.org,Ann'
  ann --quiet elections announce Chair --yes
  ann --quiet elections open Chair --yes
  ann --quiet vote Chair --choice Ada --yes
} >/dev/null

# Leaves chair.bundle in her folder.
close_election() {
  ann --quiet elections close Chair --yes
  ann --quiet export Chair -o chair.bundle
  ann --quiet verify chair.bundle --output json | holds "Ada has one vote" '.summary.report.contests[0].options[0] | .name == "Ada" and .votes == 1'
} >/dev/null

# until_ready [URL]
until_ready() { until_true "the server to be ready" curl -sS --fail-with-body --max-time 10 "${1:-http://localhost:8000}/readyz"; }
