# shellcheck shell=bash
# Machines for a script that runs `apart`: network namespaces with a folder each, and one link to the port of the switch that has their name.

# switch ADDRESS: creates the switch, and gives the script this address on it.
switch() {
  # Without an address of its own a bridge takes the lowest of its ports, which changes as machines come.
  ip link add switch address 02:00:00:00:00:01 type bridge
  ip address add "$1/16" dev switch
  ip link set switch up
}

# machine NAME ADDRESS
machine() {
  mkdir "$work/$1"
  ip netns add "$1"
  ip link add name "$1" type veth peer name eth0 netns "$1"
  ip link set dev "$1" master switch up
  ip -n "$1" address add "$2/16" dev eth0
  ip -n "$1" link set lo up
  ip -n "$1" link set eth0 up
}

# enter MACHINE COMMAND…: this shell becomes the command, on that machine and in its folder.
enter() { exec nsenter --net="/run/netns/$1" --wd="$work/$1" "${@:2}"; }
on() { (enter "$@"); }

# start MACHINE NAME COMMAND…: runs it there, and notes its process id.
declare -A pids
start() {
  enter "$1" "${@:3}" >>"$work/$1/$2.log" 2>&1 </dev/null &
  pids[$2]=$!
  disown # or the shell tells when it is killed
}
