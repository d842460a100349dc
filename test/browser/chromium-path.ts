// Finds the machine's Chromium, or installs Debian's.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { installDebian } from '../programs.ts';

/** The headless shell is the same engine without the browser's own interface, and opens pages faster. */
const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];
const macApplications = ['Chromium', 'Google Chrome'].map(
  (name) => `/Applications/${name}.app/Contents/MacOS/${name}`,
);

function installed(): string | undefined {
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/bin'];
  const onPath = names.flatMap((name) => folders.map((folder) => join(folder, name)));
  return [...onPath, ...macApplications].find(existsSync);
}

const debianPackages = ['chromium-headless-shell', 'fonts-dejavu-core', 'fonts-liberation'];

/** Also where the whole browser is installed: the shell takes a third less processor time. */
export function installHeadlessShell(): void {
  if (!process.env['CHROMIUM_PATH'] && !installed()?.endsWith('headless-shell'))
    installDebian(debianPackages);
}

export function chromiumPath(): string {
  const named = process.env['CHROMIUM_PATH'] || installed();
  if (named) return named;
  installDebian(debianPackages);
  const path = installed();
  if (path) return path;
  throw new Error('No Chromium was found or could be installed. Install it, or name it in CHROMIUM_PATH.');
}
