// Sends today's code what a release was recorded to accept: see ../README.md.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse } from 'node-html-parser';
import { routes } from '#app/routes.ts';
import { setUpKeys } from '#journal/checkpoints/keys.actions.ts';
import { sha256 } from '#kit/base/ids.ts';
import { canCheck } from '../../current-test.ts';
import { filesFolder } from '../../harness/files-folder.ts';
import { withoutDejaVu } from '../../harness/host-fonts.ts';
import { blankArchive, openInThread } from '../../harness/test-database.ts';
import { losses } from '../answers.ts';
import { fixture, readSnapshot } from '../snapshot.ts';
import { isAllowedChange } from './allowed-changes.ts';
import { ApiWriter, readApiWrites } from './api-writes.ts';
import { csvRows, type Instance, onInstance, upgradeTime } from './instance.ts';
import { overwrittenFields } from './newer-fields.ts';
import { formsOn, type PageForm } from './page-forms.ts';
import { type Entry, type FixtureRecording, type RecordedForm, readRecording } from './recording.ts';
import { rewordedExports } from './rewording.ts';

/** Declares the tests of one release. With `rewords`, its exports are also read with other wording on the pages. */
export function testRequests(release: string, { rewords = false } = {}): void {
  const recording = readRecording(release);
  test(`${release}: every route still exists`, () => {
    const today = new Set(routes.map(({ method, path }) => `${method} ${path}`));
    assert.ok(recording.routes.length > 100);
    assert.deepEqual(
      recording.routes.filter((one) => !today.has(one)),
      [],
    );
  });
  for (const recorded of recording.fixtures)
    test(`${release} on ${recorded.fixture}: forms and API writes pass, exports keep their columns in place, documents their bytes`, async () => {
      assert.ok(recorded.documents.length > 0);
      const stored = readSnapshot(fixture(`${recorded.fixture}.json.br`));
      // Forms are sent on the day when they were recorded.
      const takenAt = recorded.forms.length === 0 ? upgradeTime(stored).toISOString() : stored.takenAt;
      const snapshot = { ...stored, takenAt };
      const source = await openInThread(await blankArchive());
      const breaks: string[] = [];
      await onInstance({ source, snapshot, folder: filesFolder() }, async (instance) => {
        // As the first start does: what was issued before the first key has no checkpoint.
        if (snapshot.format === undefined) await setUpKeys(instance.world.ctx);
        breaks.push(
          ...(await lostHeadings(instance, recorded)),
          ...(canCheck(withoutDejaVu) ? await changedDocuments(instance, recorded) : []),
        );
        if (rewords) breaks.push(...(await rewordedExports(instance, recorded.exports)));
        for (const form of recorded.forms)
          breaks.push(...(await formBreaks(instance, form)), ...(await overwrittenFields(instance, form)));
        if (recorded.fixture === `${release}-example`) breaks.push(...(await apiBreaks(instance, release)));
      });
      assert.deepEqual(
        breaks.filter((one) => !isAllowedChange(release, one)),
        [],
      );
    });
}

/** These writes are not undone, so they come last. */
async function apiBreaks({ world }: Instance, release: string): Promise<string[]> {
  const writes = readApiWrites(release);
  if (writes.length === 0) return [];
  const writer = await ApiWriter.on(world);
  const breaks: string[] = [];
  for (const write of writes) {
    const { status, events, answer } = await writer.send(write);
    const missing = write.events
      .filter((one) => !events.includes(one))
      .map((one) => `does not journal ${one}`);
    const own =
      status === write.status
        ? [...missing, ...losses(write.answer, answer)]
        : [`answers ${status}: ${JSON.stringify(answer).slice(0, 250)}`];
    breaks.push(...own.map((one) => `${write.method} /api/v1${write.path}: ${one}`));
  }
  return breaks;
}

async function lostHeadings(instance: Instance, { exports }: FixtureRecording): Promise<string[]> {
  const breaks: string[] = [];
  for (const one of exports) {
    const response = await instance.get(one);
    const [now = []] = response.status === 200 ? csvRows(await response.text()) : [];
    const lost = one.headings.filter((heading) => !now.includes(heading));
    if (lost.length > 0) breaks.push(`${one.path} answers ${response.status} without: ${lost.join(' | ')}`);
    else {
      const moved = one.headings.find((heading, rank) => now[rank] !== heading);
      if (moved !== undefined)
        breaks.push(`${one.path} has ${now[one.headings.indexOf(moved)]} in the place of ${moved}`);
    }
  }
  return breaks;
}

async function changedDocuments(instance: Instance, { documents }: FixtureRecording): Promise<string[]> {
  const breaks: string[] = [];
  for (const one of documents) {
    const response = await instance.get(one);
    if (sha256(Buffer.from(await response.arrayBuffer())) !== one.sha256)
      breaks.push(`${one.path} answers ${response.status} with other bytes`);
  }
  return breaks;
}

/** A program reads a form's hidden fields from its page: it sends today's values, for the fields that it knows of. */
async function formBreaks(instance: Instance, form: RecordedForm): Promise<string[]> {
  const hasOwnPage = withoutQuery(form.page) === withoutQuery(form.path);
  let offered = hasOwnPage ? await offeredForm(instance, form) : undefined;
  const breaks = hasOwnPage && !offered ? [`${form.key}: its page no longer has it`] : [];
  let outcome = await instance.tryPost(form);
  if (outcome.status >= 400) {
    offered ??= await offeredForm(instance, form);
    const current = new Map(offered?.fields.filter(([name]) => form.hidden.includes(name)));
    const fields = form.fields.map(([name, value]): Entry => [name, current.get(name) ?? value]);
    outcome = await instance.tryPost({ ...form, fields });
  }
  const { status, events, body } = outcome;
  const missing = form.events.filter((one) => !events.includes(one));
  if (status >= 400) breaks.push(`${form.key}: answers ${status}: ${faultsIn(body)}`);
  else if (missing.length > 0)
    breaks.push(`${form.key}: journals ${events.join(', ')} without ${missing.join(', ')}`);
  return breaks;
}

async function offeredForm(
  instance: Instance,
  { who, page, path, key }: RecordedForm,
): Promise<PageForm | undefined> {
  const response = await instance.get({ who, path: page });
  const forms = formsOn(parse(await response.text()), page).filter(
    (one) => one.isPost && withoutQuery(one.path) === withoutQuery(path),
  );
  return forms.find((one) => key.endsWith(` ${one.variant}`)) ?? forms[0];
}

/** Nor the prefix of a territory or an assembly. */
function withoutQuery(address: string): string {
  return address.replace(/^\/(territoires|assemblees)\/[^/]+(?=\/)|\?.*/g, '');
}

function faultsIn(body: string): string {
  const root = parse(body);
  const shown = root.querySelector('[role=alert]') ?? root.querySelector('main');
  return (shown?.text ?? body).replace(/\s+/g, ' ').slice(0, 250);
}
