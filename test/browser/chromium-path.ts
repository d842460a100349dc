// Finds the machine's Chromium, Chrome or Edge, or installs Debian's Chromium.
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { installDebian } from '../programs.ts';

export const noBrowser = 'no browser: install Chrome, Edge or Chromium, or name one in CHROMIUM_PATH';

/** The headless shell is the same engine without the browser's own interface, and takes a third less processor time. */
const commands = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
  'microsoft-edge-stable',
];
const macPrograms = ['Chromium', 'Google Chrome', 'Microsoft Edge'].map(
  (name) => `${name}.app/Contents/MacOS/${name}`,
);
const windowsPrograms = [
  'Chromium/Application/chrome.exe',
  'Google/Chrome/Application/chrome.exe',
  'Microsoft/Edge/Application/msedge.exe',
];
const debianPackages = ['chromium-headless-shell', 'fonts-dejavu-core', 'fonts-liberation'];

export function installedBrowser(env: NodeJS.ProcessEnv = process.env): string | undefined {
  const under = (folders: readonly (string | undefined)[], names: readonly string[]): string[] =>
    names.flatMap((name) => folders.flatMap((folder) => (folder ? join(folder, name) : [])));
  return [
    ...under(env['PATH']?.split(delimiter) ?? [], commands),
    ...under([env['PROGRAMFILES'], env['PROGRAMFILES(X86)'], env['LOCALAPPDATA']], windowsPrograms),
    ...under(['/Applications', join(homedir(), 'Applications')], macPrograms),
  ].find(existsSync);
}

/** CI opens enough pages to install the headless shell beside a whole browser: it sets `wantsShell`. */
export function findOrInstallBrowser(wantsShell = false): string | undefined {
  if (process.env['CHROMIUM_PATH']) return process.env['CHROMIUM_PATH'];
  const found = installedBrowser();
  if (!found || (wantsShell && !found.endsWith('headless-shell'))) installDebian(debianPackages);
  return installedBrowser();
}

export function chromiumPath(): string {
  const path = findOrInstallBrowser();
  if (!path) throw new Error(noBrowser);
  return path;
}
