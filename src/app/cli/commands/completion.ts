/** `muchado completion`: prints a shell script that asks this program for completions. */

import { basename } from "node:path";
import { print } from "../output/streams.ts";

const BASH = `_muchado() {
  local IFS=$'\\n'
  local words=("\${COMP_WORDS[@]:0:COMP_CWORD+1}")
  COMPREPLY=($(compgen -W "$(muchado --get-yargs-completions "\${words[@]}" 2>/dev/null)" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _muchado muchado
`;

const ZSH = `_muchado() {
  local -a found
  found=("\${(@f)$(muchado --get-yargs-completions "\${(@)words[1,CURRENT]}" 2>/dev/null)}")
  [[ -n "$found" ]] && compadd -a found
  _files
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit; }
compdef _muchado muchado
`;

const FISH = `complete -c muchado -a '(muchado --get-yargs-completions (commandline -opc) (commandline -ct) 2>/dev/null)'
`;

/** Prints the script for the user's shell.  @returns the exit code */
export function completionCommand(): number {
  const shell = basename(process.env.SHELL ?? "");
  const script = shell === "zsh" ? ZSH : shell === "fish" ? FISH : BASH;
  print(script);
  return 0;
}
