// Debian's WebKitGTK, through WebDriver.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import type { Readable } from 'node:stream';
import { filesFolder } from '../harness/files-folder.ts';
import { freePorts, until } from '../harness/local-servers.ts';
import type { BrowserWindow } from './browser-window.ts';

const [driverPath, screenPath] = ['/usr/bin/WebKitWebDriver', '/usr/bin/Xvfb'];

export const withoutWebKit =
  existsSync(driverPath) && existsSync(screenPath) ? false : 'webkit2gtk-driver or xvfb is not here';

interface Program {
  readonly output: Readable;
  stop(): Promise<void>;
}

function startProgram(path: string, args: readonly string[], env: Record<string, string> = {}): Program {
  const child = spawn(path, args, { env, stdio: ['ignore', 'pipe', 'ignore'] });
  const ended = once(child, 'exit');
  const kill = (): boolean => child.kill();
  process.once('exit', kill);
  return {
    output: child.stdout,
    async stop() {
      kill();
      await ended;
    },
  };
}

async function command<Value>(url: string, body?: object): Promise<Value> {
  const response = await fetch(url, {
    signal: AbortSignal.timeout(120_000),
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  });
  const { value } = (await response.json()) as { value: Value };
  if (!response.ok) throw new Error(`${url} ${JSON.stringify(body)}: ${JSON.stringify(value)}`);
  return value;
}

/** A window as narrow as WebKitGTK allows, which is 447 px. */
export async function launchWebKit(): Promise<BrowserWindow> {
  const screen = startProgram(screenPath, ['-displayfd', '1', '-nolisten', 'tcp']);
  const [display] = await once(screen.output, 'data', { signal: AbortSignal.timeout(60_000) });
  const { port } = await freePorts('port');
  const driver = startProgram(driverPath, ['--host=127.0.0.1', `--port=${port}`], {
    DISPLAY: `:${Number(display)}`,
    HOME: filesFolder(),
    // Without a graphics card, compositing is emulated, which is slow.
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
  });
  // The browser ends with its screen.
  const close = (): Promise<void> => driver.stop().then(screen.stop);
  try {
    return windowOf(await startSession(`http://127.0.0.1:${port}`), close);
  } catch (error) {
    await close();
    throw error;
  }
}

async function startSession(driver: string): Promise<string> {
  await until('WebKitWebDriver', 60, () => command(`${driver}/status`).then(() => true));
  const { sessionId } = await command<{ sessionId: string }>(`${driver}/session`, { capabilities: {} });
  const session = `${driver}/session/${sessionId}`;
  await command(`${session}/window/rect`, { width: 447, height: 900 });
  return session;
}

function windowOf(session: string, close: () => Promise<void>): BrowserWindow {
  const onElement = async (selector: string, action: string, body: object): Promise<void> => {
    const found = await command<object>(`${session}/element`, { using: 'css selector', value: selector });
    await command(`${session}/element/${Object.values(found)[0]}/${action}`, body);
  };
  return {
    open: (url) => command(`${session}/url`, { url }),
    evaluate: (expression) =>
      command(`${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
    click: (selector) => onElement(selector, 'click', {}),
    type: (selector, text) => onElement(selector, 'value', { text }),
    setFile: (selector, text) => onElement(selector, 'value', { text }),
    close,
  };
}
