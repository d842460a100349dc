// A post that lacks a field which came after its release must leave that field as it is stored.
import { type HTMLElement, parse } from 'node-html-parser';
import { versionField, versionOf } from '#kit/forms/form-version.ts';
import { isVersionName } from '#kit/forms/hidden-version.ts';
import { changedFields, controlsOf, type Edit, editsOf, nameOf } from '../../write-leaks/field-edits.ts';
import { fieldsOf } from '../../write-leaks/page-forms.ts';
import type { Instance } from './instance.ts';
import { addressFrom } from './page-forms.ts';
import type { Entry, Post, RecordedForm } from './recording.ts';

/** Of today's forms at that address, the one that has most of the recorded fields. */
async function todaysForm(instance: Instance, recorded: RecordedForm): Promise<HTMLElement | undefined> {
  const { who, page, path, fields } = recorded;
  const names = new Set(fields.map(([name]) => name));
  const likeness = (form: HTMLElement): number =>
    controlsOf(form).filter((one) => names.has(nameOf(one))).length;
  return parse(await (await instance.get({ who, path: page })).text())
    .querySelectorAll('main form[method=post]')
    .filter((form) => addressFrom(form.getAttribute('action') ?? '', page) === path && likeness(form) > 0)
    .toSorted((a, b) => likeness(b) - likeness(a))[0];
}

/** An empty box is not posted, but the recorded version has its hash. Without a version, a box is taken for an old one. */
function newerEdits(form: HTMLElement, { fields }: RecordedForm): Edit[] {
  const sent = new Map(fields);
  const drawn = fieldsOf(form);
  const boxes = new Set(form.querySelectorAll('input[type=checkbox]').map(nameOf));
  const wasShown = (name: string): boolean =>
    sent.has(name) || (sent.get(versionField)?.includes(versionOf([name], {})) ?? boxes.has(name));
  return editsOf(form)
    .filter(([name]) => !wasShown(name))
    .map(([name, values]) => [name, boxes.has(name) && drawn.has(name) ? drawn.getAll(name) : values]);
}

/** As a program sends it: with today's values in the hidden fields that it knows of. */
function oldPost(recorded: RecordedForm, form: HTMLElement): Post {
  const drawn = fieldsOf(form);
  const fields = recorded.fields.map(
    ([name, value]): Entry => [name, (recorded.hidden.includes(name) ? drawn.get(name) : null) ?? value],
  );
  return { ...recorded, fields };
}

function newPost(recorded: RecordedForm, form: HTMLElement, edits: readonly Edit[]): Post {
  const replaced = [
    ...oldPost(recorded, form).fields,
    ...edits.flatMap(([name, values]) => values.map((value): Entry => [name, value])),
  ];
  const names = new Set(replaced.map(([name]) => name));
  return { ...recorded, fields: [...[...fieldsOf(form)].filter(([name]) => !names.has(name)), ...replaced] };
}

/** Fills the newer fields of an edit form through today's page, then sends the recorded post. */
export async function overwrittenFields(instance: Instance, recorded: RecordedForm): Promise<string[]> {
  const hasVersion = recorded.hidden.some((name) => name === versionField || isVersionName(name));
  const mayEdit = (hasVersion || recorded.page === recorded.path) && !recorded.hidden.includes('list');
  const opened = mayEdit && (await todaysForm(instance, recorded));
  const edits = opened ? newerEdits(opened, recorded) : [];
  if (!opened || edits.length === 0) return [];
  return instance.tryPosts(async (send) => {
    let filled: HTMLElement | undefined = opened;
    if ((await send(newPost(recorded, opened, edits))) < 400) filled = await todaysForm(instance, recorded);
    else if (hasVersion)
      for (const edit of edits.slice(0, 12))
        if (filled && (await send(newPost(recorded, filled, [edit]))) < 400)
          filled = await todaysForm(instance, recorded);
    if (!filled) return [];
    await send(oldPost(recorded, filled));
    const after = await todaysForm(instance, recorded);
    return (after ? changedFields(filled, after) : [])
      .filter((name) => edits.some(([newer]) => newer === name))
      .map((name) => `${recorded.key}: overwrites ${name}, which it does not send`);
  });
}
