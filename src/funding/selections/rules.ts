import { sha256 } from '#kit/base/ids.ts';
import type { Application } from '../model/application.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';

/** Each row is one job in its envelope's queue. */
export const selectionMax = 500;

/** A selected row: an award, one of its tranches or one of its orders. */
export interface Line {
  /** The id of that award, tranche or order. */
  readonly key: string;
  readonly award: Application;
}

/** A row as the page showed it. */
export interface SeenLine extends Line {
  readonly version: string;
}

export function envelopesOf(lines: readonly Line[]): Envelope[] {
  return [...new Map(lines.map(({ award: { call } }) => [call.envelope.id, call.envelope])).values()];
}

export function lineVersion(shown: readonly unknown[]): string {
  return sha256(shown.join('\n')).slice(0, 10);
}

export function encodeLines(lines: readonly SeenLine[]): string {
  return lines.map(({ award, key, version }) => `${award.id}_${key}_${version}`).join(' ');
}

/** A row of an award that is not among these is dropped, and so is a repeat. */
export function decodeLines(text: string, awards: readonly Application[]): SeenLine[] {
  const byId = new Map(awards.map((one) => [one.id, one]));
  const lines = text.split(' ', selectionMax).flatMap((line) => {
    const [id = '', key = '', version = ''] = line.split('_');
    const award = byId.get(id);
    return award ? [{ award, key, version }] : [];
  });
  return [...new Map(lines.map((one) => [one.key, one])).values()];
}

/** The name holds the row's version, so a row that changed comes back without its tick and its answers. */
export function lineField(name: string, { key, version }: SeenLine): string {
  return `${name}-${key}-${version}`;
}
