import assert from 'node:assert/strict';
import { checkColumns, settled, someSource } from './import-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';

type Fields = Readonly<Record<string, string>>;

/** Fills in the form of one type of fact, public unless `fields` say otherwise, and answers the page that follows. */
export async function addFact(lead: Visitor, slug: string, type: string, fields: Fields): Promise<SeenPage> {
  const form = (await lead.get(`/acteurs/${slug}/faits/nouveau?type=${type}`)).form('Enregistrer');
  return lead.post(form.action, { ...form.fields, confidential: 'no', ...someSource, ...fields });
}

/** Uploads a table of facts, and answers its preview or the refused form. */
export async function sendFacts(lead: Visitor, text: string, fields: Fields = {}): Promise<SeenPage> {
  const form = (await lead.get('/acteurs/faits-entreprises/import')).form('Voir l’aperçu');
  const { files: _, ...texts } = { ...form.fields, ...someSource, ...fields };
  const body = new FormData();
  for (const [name, value] of Object.entries(texts)) body.append(name, value);
  body.append('files', new Blob([text]), 'faits.csv');
  return lead.navigate(form.action, body);
}

/** The answers that leave out the column, the row or the value of each open question. */
function leavingOut(columns: SeenPage): Fields {
  const open = (columns.form('Aperçu').fields['shown'] ?? '').split(' ');
  const answers = open.flatMap((name) => {
    const options = columns.root.querySelectorAll(`input[name="${name}"], [name="${name}"] option`);
    const answer = ['ignored', '-', 'skip'].find((one) =>
      options.some(({ attributes }) => attributes['value'] === one),
    );
    return answer ? [[name, answer]] : [];
  });
  return Object.fromEntries(answers);
}

/** Days come first, what is doubtful is left out, no company is created, and the file replaces no other. */
export async function importFacts(lead: Visitor, text: string, fields: Fields = {}): Promise<SeenPage> {
  const answers = {
    dates: 'day-first',
    newCompanies: 'no',
    replaces: 'none',
    smallRounds: 'keep',
    ...fields,
  };
  const sent = await sendFacts(lead, text, answers);
  const preview = sent.path.includes('/colonnes')
    ? await checkColumns(lead, sent, { ...leavingOut(sent), ...answers })
    : sent;
  const stored = await settled(lead, await lead.submit(preview, 'Importer ces données'));
  assert.match(stored.text, /Import enregistré/);
  return stored;
}
