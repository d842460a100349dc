import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { submissionWords } from '#register/for-companies/submissions/messages.ts';
import { invitationWords, questionnaireWords } from '#register/for-companies/survey/messages.ts';
import { saveForm } from './actor-steps.ts';
import { rowsIn } from './list-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';

type Fields = Readonly<Record<string, string>>;

export const respondent: Fields = { author: 'Zoé zqmark (fictive)', email: 'zqmark@exemple.invalid' };

/** Creates a survey. Answers its address, without the name of a page. */
export async function createSurvey(lead: Visitor, fields: Fields = {}, query = ''): Promise<string> {
  const created = await saveForm(lead, `/territoire/enquetes/nouvelle${query}`, fields);
  assert.match(created.path, /\/invitations$/, created.text);
  return created.path.replace(/\/invitations$/, '');
}

/** Adds optional questions, given as their type by label. Their keys start at 13. */
export async function addSurveyQuestions(lead: Visitor, survey: string, types: Fields): Promise<void> {
  for (const [list, type] of Object.entries(types))
    (await lead.post(`${survey}/questionnaire`, { act: 'paste', list, type, once: randomUUID() })).withStatus(
      200,
    );
}

/** Presses « Télécharger les liens » on this page. Answers each link's path, by organisation. */
export async function downloadLinks(lead: Visitor, path: string): Promise<Map<string, string>> {
  const { action, fields } = (await lead.get(path)).form(invitationWords.download.fr);
  const file = await lead.post(action, fields);
  assert.match(file.headers.get('content-type') ?? '', /csv/, file.text);
  const [headings, ...rows] = await rowsIn(new TextEncoder().encode(file.body));
  assert.deepEqual(headings?.slice(0, 4), ['Organisation', 'Contact', 'Adresse électronique', 'Lien']);
  return new Map(rows.map(([name = '', , , url = '']) => [name, new URL(url).pathname]));
}

/** Sends the questionnaire as it is prefilled, with these changes. A list is the boxes to tick. */
export async function answerSurvey(
  company: Visitor,
  link: string,
  changes: Readonly<Record<string, string | File | readonly string[]>>,
  shown?: SeenPage,
): Promise<Response> {
  const page = shown ?? (await company.get(link));
  const body = new FormData();
  const boxes = page.root.querySelectorAll('input[type=checkbox][checked]');
  const ticked = [...Map.groupBy(boxes, (box) => box.attributes['name'])].map(([name, own]) => [
    name,
    own.map((box) => box.attributes['value']),
  ]);
  const fields = {
    ...page.form(questionnaireWords.send.fr).fields,
    files: [],
    ...Object.fromEntries(ticked),
    ...respondent,
    ...changes,
  };
  for (const [name, value] of Object.entries(fields))
    for (const one of [value].flat()) body.append(name, one as string | File);
  return company.raw(link, { method: 'POST', body });
}

/** Sends « Ajouter mon entreprise ». */
export async function askToBeListed(visitor: Visitor, changes: Fields, prefix = ''): Promise<SeenPage> {
  const { action, fields } = (await visitor.get(`${prefix}/territoire/ajouter-mon-entreprise`)).form(
    submissionWords.send.fr,
  );
  return visitor.post(action, { ...fields, kind: 'sme', ...respondent, ...changes });
}
