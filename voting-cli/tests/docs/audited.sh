# Holds the election that the auditor's guide checks, and signs the auditor in.
(
  set -e
  export VOTING_STATE_DIR=$PWD/office
  voting login --email admin@example.com <<<adminpass
  voting elections create --title 'Board 2030' --candidate Ada --candidate Bob --open
  voting voters add 'Board 2030' - <<<admin@example.com
  voting elections announce 'Board 2030'
  voting elections open 'Board 2030'
  voting vote 'Board 2030' --choice Ada
  voting elections close 'Board 2030'
  voting people change carol@example.com --role auditor
) &>office.log

voting() {
  if [[ $1 == login ]]; then command voting "$@" --email carol@example.com <<<carolpass; else command voting "$@"; fi
}
