import assert from 'node:assert/strict';
import { measureNames, singularNames } from '#reports/content/messages.ts';
import { editWords, publishWords } from '#reports/editing/messages.ts';
import type { SeenPage, Visitor } from './visitor.ts';

type Fields = Readonly<Record<string, string>>;

/** Creates an annual report, then makes these changes to it. Answers its preview. */
export async function draftReport(team: Visitor, year: number, changes: Fields = {}): Promise<SeenPage> {
  const { action, fields } = (await team.get('/territoire/rapports/nouveau')).form(editWords.save.fr);
  const draft = await team.post(action, { ...fields, year: String(year) });
  if (Object.keys(changes).length === 0 || draft.status !== 200) return draft;
  const editing = (await team.get(`/territoire/rapports/${year}/modifier`)).form(editWords.save.fr);
  return team.post(editing.action, { ...editing.fields, ...changes });
}

/** Presses the preview's button. Answers the question that follows. */
export function askToPublish(team: Visitor, preview: SeenPage): Promise<SeenPage> {
  return team.send(preview.form(editWords.publish));
}

/** `reason` is asked for from the second edition on. */
export async function publishReport(team: Visitor, preview: SeenPage, reason = ''): Promise<void> {
  const { action, fields } = (await askToPublish(team, preview)).form(publishWords.confirm);
  const { text } = await team.post(action, { ...fields, reason });
  assert.ok(text.includes(editWords.done.fr.publication), text);
}

/** The labels of the figures that open the report. */
export function reportHeadlines(page: SeenPage): string[] {
  return page.root.querySelectorAll('.report-headlines .report-label').map((one) => one.text);
}

/** The text of a section's figure, chart or list with this label, in the plural or not, followed by that of its note. */
export function reportCard(page: SeenPage, label: string): string {
  const key = Object.keys(measureNames).find((one) => measureNames[one].fr[0] === label);
  const labels = [label, singularNames[key]?.fr];
  const card = page.root
    .querySelectorAll('.report-figures > li, .report-panels > div')
    .find((one) => labels.includes(one.querySelector('.report-label')?.text));
  assert.ok(card, `no « ${label} » in ${page.text}`);
  const note = page.root.querySelector(card.querySelector('.report-mark').getAttribute('href'));
  const parts = [...card.childNodes.slice(1), note, note.parentNode.querySelector('.report-shared')];
  return [label, ...parts.map((one) => one.structuredText)].join(' ').replace(/\s+/g, ' ');
}
