"""Runs a command in a pseudo-terminal, answers its prompts, and prints all terminal output.

terminal.py STATE_DIR URL ANSWERS COMMAND…    ANSWERS: JSON, a list of [what to wait for, what to type]
"""

import json
import os
import pty
import sys

state, url, answers, command = sys.argv[1], sys.argv[2], json.loads(sys.argv[3]), sys.argv[4:]
child, terminal = pty.fork()
if child == 0:
    os.execve(command[0], command, {"VOTING_STATE_DIR": state, "VOTING_URL": url})

seen, looked = b"", 0
while True:
    try:
        piece = os.read(terminal, 4096)
    except OSError:  # Linux raises this when the other end is closed
        break
    if not piece:
        break
    seen += piece
    while answers and (at := seen.find(answers[0][0].encode(), looked)) >= 0:
        looked = at + len(answers[0][0])
        os.write(terminal, answers.pop(0)[1].encode())

sys.stdout.buffer.write(seen.replace(b"\r\n", b"\n"))
sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
