#!/bin/sh
# Stands in for the tools of Pacemaker that agents call. Each attribute of this node is a file,
# which the node reads after every action. What needs the rest of the cluster fails with a message.
tool=${0##*/}

# Agents often discard that message, so the first such call is also noted for the status.
unsupported() {
  call=$tool${1:+ ${1%%=*}} # A value could be a password.
  folder=$PK_TRANSIENT_ATTRIBUTES
  note=$PK_UNSUPPORTED_CALL
  if [ -d "$folder" ] && [ ! -e "$note" ]; then printf %s "$call" >"$folder/.$$" && mv "$folder/.$$" "$note"; fi
  echo "ocf-exit-reason:Pacekeeper does not support $call" >&2
  exit 3
}

name='' value='' action=query quiet='' lifetime=reboot node=$PK_NODE
unset default
case $tool:${1:-} in
  crm_node:-n | crm_node:--name) echo "$PK_NODE"; exit ;;
  crm_master:*) name=master-$OCF_RESOURCE_INSTANCE ;;
  crm_attribute:*) lifetime=forever ;;
  attrd_updater:*) ;;
  *) unsupported "${1:-}" ;;
esac

while [ $# -gt 0 ]; do
  option=$1
  shift
  case $option in
    --*=*) set -- "${option#*=}" "$@"; option=${option%%=*} ;;
  esac
  case $tool:$option in
    attrd_updater:-U | attrd_updater:-B | *:-v | *:--update | *:--update-both | *:--attr-value)
      action=update value=$1; shift ;;
    attrd_updater:-d | *:--delay | *:-s | *:--set | *:--set-name | *:-i | *:--id) shift ;;
    attrd_updater:-p | *:--private | *:-V) ;;
    attrd_updater:-Q | *:-G | *:--query | *:--get-value) action=query ;;
    *:-D | *:--delete | *:--delete-attr) action=delete ;;
    *:-q | *:-Q | *:--quiet) quiet=yes ;;
    *:-n | *:--name | *:--attr-name) name=$1; shift ;;
    *:-N | *:-U | *:--node) node=$1; shift ;;
    *:-l | *:--lifetime | *:-t | *:--type) lifetime=$1; shift ;;
    *:-d | *:--default) default=$1; shift ;;
    *:-r | *:--resource) name=master-$1; shift ;;
    *:-p | *:--promotion)
      name=master-$OCF_RESOURCE_INSTANCE
      case ${1:--} in -*) ;; *) name=master-$1; shift ;; esac ;;
    *) unsupported "$option" ;;
  esac
done

[ "$node" = "$PK_NODE" ] || [ "$node" = "$(uname -n)" ] || unsupported "for another node"
case $name in '' | .* | */*) unsupported "with the name '$name'" ;; esac
case $lifetime:$name in
  reboot:* | status:* | *:master-*) folder=$PK_TRANSIENT_ATTRIBUTES scope=status ;;
  forever:* | nodes:*) folder=$PK_ATTRIBUTES scope=nodes ;;
  *) unsupported "for $lifetime" ;;
esac

case $action in
  update) printf %s "$value" >"$folder/.$$" && mv "$folder/.$$" "$folder/$name" ;;
  delete) rm -f "$folder/$name" ;;
  query)
    if [ -f "$folder/$name" ]; then value=$(cat "$folder/$name")
    elif [ -n "${default+set}" ]; then value=$default
    else exit 105 # Pacemaker's status for "no such object"
    fi
    if [ "$tool" = attrd_updater ]; then printf 'name="%s" host="%s" value="%s"\n' "$name" "$node" "$value"
    elif [ -n "$quiet" ]; then printf '%s\n' "$value"
    else printf 'scope=%s  name=%s value=%s\n' "$scope" "$name" "$value"
    fi ;;
esac
