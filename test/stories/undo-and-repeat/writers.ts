// Finds what undoes and what imports, so that a new route or action fails until it is played or names its test.
// A writer is a POST route's path, a path and a value of its `act` field, or the kind of an action's journal entry.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { routes } from '#app/routes.ts';
import { root } from '../../kinds.ts';

/** A test file, words of the name of its test that covers these writers, and the writers. */
export type Exemption = readonly [file: string, test: string, ...writers: string[]];

const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const postPaths = (): string[] => routes.filter(({ method }) => method === 'POST').map(({ path }) => path);

/** `buttons` are those that the stories press, as `path act`. */
function routeActions(buttons: readonly string[], act: RegExp): string[] {
  return buttons.filter((button) => act.test(button.split(' ')[1]));
}

/** They also reveal the actions of a route that has neither a telling path nor an `act` field. */
function journalKinds(ending: RegExp): string[] {
  const quoted = (files: string, pattern: RegExp): string[] =>
    globSync(files, { cwd: root }).flatMap((file) => read(file).match(pattern) ?? []);
  const tables = new Set(quoted('migrations/*.sql', /(?<=create table )[\w.]+/gi));
  return quoted('src/**/*{actions,writes}.ts', /(?<=')[a-z_]+\.[a-z_]+(?=')/g).filter(
    (kind) => ending.test(kind) && !tables.has(kind),
  );
}

export function undoWriters(buttons: readonly string[]): string[] {
  const path =
    /\/(annulation|restaurer|restauration|retablissement|separation|reouvertures?|republier|reactivation|retrait-refus|contrepassation)\b/;
  return [
    ...postPaths().filter((one) => path.test(one)),
    ...routeActions(buttons, /^(undo|restore|reopen|reouverture|separate)/),
    ...journalKinds(/[._](undone|restored|unmerged|separated)$/),
  ];
}

export function importWriters(buttons: readonly string[]): string[] {
  return [
    ...postPaths().filter((one) => /\/(imports?|word|releves\/depot|contours|fichier)(\/|$)/.test(one)),
    ...routeActions(buttons, /^import/),
    ...journalKinds(/[._]imported$|^import\.applied$/),
  ];
}

/** A path also stands for its actions, and for the steps below it, such as an import's preview. */
function standsFor(name: string, writer: string): boolean {
  return writer === name || writer.startsWith(`${name} `) || writer.startsWith(`${name}/`);
}

export function assertCovered(
  writers: readonly string[],
  moves: readonly { readonly writers: readonly string[] }[],
  exemptions: readonly Exemption[],
): void {
  const played = moves.flatMap((move) => move.writers);
  const exempted = exemptions.flatMap(([, , ...names]) => names);
  const names = [...played, ...exempted];
  assert.deepEqual(
    {
      neitherPlayedNorExempted: [...new Set(writers)].filter(
        (one) => !names.some((name) => standsFor(name, one)),
      ),
      unknownWriters: names.filter((name) => !writers.some((one) => standsFor(name, one))),
      needlessExemptions: exempted.filter((name) => played.includes(name)),
      missingTests: exemptions
        .filter(
          ([file, test]) =>
            !file.endsWith('.test.ts') || !existsSync(join(root, file)) || !read(file).includes(test),
        )
        .map(([file, test]) => `${file}: ${test}`),
    },
    { neitherPlayedNorExempted: [], unknownWriters: [], needlessExemptions: [], missingTests: [] },
  );
}
