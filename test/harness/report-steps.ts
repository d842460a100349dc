import assert from 'node:assert/strict';
import { editWords } from '#reports/editing/messages.ts';
import type { SeenPage, Visitor } from './visitor.ts';

type Fields = Readonly<Record<string, string>>;

/** Sends the form of a new annual report. Answers its preview. */
export async function draftReport(team: Visitor, year: number, changes: Fields = {}): Promise<SeenPage> {
  const { action, fields } = (await team.get('/territoire/rapports/nouveau')).form(editWords.save.fr);
  return team.post(action, { ...fields, year: String(year), ...changes });
}

/** `reason` is asked for from the second edition on. */
export async function publishReport(team: Visitor, preview: SeenPage, reason = ''): Promise<void> {
  const { action, fields } = preview.form(editWords.publish.fr);
  const { text } = await team.post(action, { ...fields, reason });
  assert.ok(text.includes(editWords.done.fr.publication), text);
}

/** The text of the first card or chart with this label. */
export function reportCard(page: SeenPage, label: string): string {
  const card = page.root.querySelectorAll('.figure').find((one) => one.firstChild?.text === label);
  return (card ?? assert.fail(`no « ${label} » in ${page.text}`)).structuredText.replace(/\s+/g, ' ');
}
