# shellcheck shell=bash
# Completion for bash: commands, the built-in scenarios and files, all asked of the program itself.
_netsplit() {
  local word="${COMP_WORDS[COMP_CWORD]}"
  if [ "$COMP_CWORD" = 1 ] || [[ "$COMP_CWORD" = 2 && "${COMP_WORDS[1]}" =~ ^(promql|mesh|aws)$ ]]; then
    mapfile -t COMPREPLY < <(compgen -W "$(netsplit "${COMP_WORDS[@]:1:COMP_CWORD-1}" --help |
      sed -n 's/^  \([a-z][a-z]*\) .*/\1/p' | sort -u)" -- "$word")
  elif [ "${word#-}" != "$word" ]; then
    local command=("${COMP_WORDS[1]}")
    [[ ! "${COMP_WORDS[1]}" =~ ^(promql|mesh|aws)$ ]] || command+=("${COMP_WORDS[2]}")
    mapfile -t COMPREPLY < <(compgen -W "$(netsplit "${command[@]}" --help | grep -oE -- '--[a-z][a-z-]*')" -- "$word")
  else
    mapfile -t COMPREPLY < <(compgen -W "$(netsplit list | grep -oE '^ *[a-z_]+/[a-z0-9_]+')" -- "$word"; compgen -f -- "$word")
  fi
}
complete -F _netsplit netsplit
