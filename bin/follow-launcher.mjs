// `npm start` and `npm exec` run Totem under a shell. npm passes SIGTERM to that shell, which ends without passing it on.

/**
 * Stops Totem as SIGTERM would when npm's shell is gone. Started any other way, it may outlive its parent.
 * @returns {void}
 */
export function followLauncher() {
  const script = process.env.npm_lifecycle_script ?? '';
  if (!/^["']?(node \S*)?totem(\.mjs)?\b[^&]*$/.test(script)) return;
  const launcher = process.ppid;
  // An event, not a signal: a second signal would end a server that is already finishing its requests.
  setInterval(() => process.ppid !== launcher && process.emit('SIGTERM'), 250).unref();
}
