import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { signatureOf } from '#people/parts.tsx';
import { contactWords } from '../contacts/messages.ts';
import { submissionWords } from '../submissions/messages.ts';
import { actingOf } from '../table/change.actions.ts';
import { decideIntroductions, reopenIntroductions } from './actions.ts';
import { refusals } from './form.page.ts';
import { introductionList } from './list.page.tsx';
import { countContacts } from './mailed.queries.ts';
import { introductionWords } from './messages.ts';
import { addresseesOf, type Recipients, recipientsOf } from './queries.ts';
import { hasSender, queuePath, type WithSender } from './rules.ts';

/** POST /territoire/mises-en-relation/annulation */
export const undoForm: DeclaredForm<string> = declareForm({
  load: async (visit: Visit) => (await visit.form()).text('decision'),
  form: ({ path }) => ({ path, button: [] }),
  act: (visit, decision) => {
    actingOf(visit);
    return reopenIntroductions(visit.ctx, decision);
  },
  refusals,
  back: () => `${queuePath}?annule`,
});

interface Selection {
  readonly rows: readonly WithSender[];
  readonly recipients: Recipients;
  /** Changes with the requests or their recipients. */
  readonly version: string;
  readonly query: string;
}

function decisionPage({ lang, site }: Visit, { rows, recipients, version, query }: Selection): ActPage {
  const w = inLang(introductionWords, lang);
  const canMail = site.mail !== 'none';
  const all = [...recipients.values()].flat();
  const choices = all.map((one) => ({ value: one.id, label: one.email }));
  const contact: Question = { kind: 'choice', name: 'contact', label: w.recipient, prompt: false, choices };
  const isChosen = canMail && rows.length === 1 && all.length > 1;
  const reply: Question[] = [
    { kind: 'long', name: 'note', label: submissionWords.reason[lang], optional: true, maxlength: 2000 },
    { kind: 'tick', name: 'silent', label: w.silent, optional: true },
  ];
  const recipient = (row: WithSender): string =>
    addresseesOf(row, recipients)
      .map((one) => one.email)
      .join(', ') || '–';
  return {
    title: w.decide,
    lead: canMail ? w.decideLead : undefined,
    crumbs: [{ path: queuePath, label: w.title }],
    closed: rows.length === 0 ? refusals.NOTHING_TO_DECIDE[lang] : null,
    before: rows.length > 0 && (
      <DataTable
        caption={submissionWords.count[lang](rows.length)}
        rows={rows}
        columns={[
          { head: contactWords.organisation[lang], cell: (row) => row.company },
          {
            head: submissionWords.author[lang],
            cell: (row) => `${row.sender.name} (${row.sender.email})`,
            text: true,
          },
          { head: w.message, cell: (row) => <TypedText text={row.sender.message} />, text: true },
          !isChosen && { head: w.recipient, cell: recipient, text: true },
        ]}
      />
    ),
    hidden: { list: query, seen: version },
    questions: [...(isChosen ? [contact] : []), ...(canMail ? reply : [])],
    button: [{ label: w.forward }, { label: w.decline, kind: 'secondary', name: 'act', value: 'decline' }],
  };
}

/** /territoire/mises-en-relation/selection/decision, a released form. The team's pages use the inbox. */
export const decisionForm: ActScreens = actScreens<
  Selection,
  keyof typeof refusals,
  { id: string; hasSkipped: boolean }
>({
  load: async (request) => {
    const visit = await withSelection(request);
    const rows = (await selectedRows(visit, await introductionList(visit, [])))
      .filter(hasSender)
      .filter((row) => row.state === 'waiting');
    const recipients = await recipientsOf(visit.ctx, rows);
    const addresses = [...recipients.values()].flat().map((one) => one.email);
    const version = sha256([...rows.map((row) => row.id), ...addresses].join());
    return { rows, recipients, version, query: visit.url.search };
  },
  page: decisionPage,
  mails: async ({ ctx }, { rows }) => ({ to: rows.length + (await countContacts(ctx, rows)), atMost: true }),
  act: async (visit, { rows, version }, { form, once }) => {
    const read = new FormReader(form);
    const note = read.result(read.has('note') ? read.text('note', 2000) : '');
    if (!note.ok) return note;
    if (rows.length > 0 && (form.text('seen') || version) !== version) return refuse('SELECTION_CHANGED');
    return decideIntroductions(visit.ctx, {
      state: form.text('act') === 'decline' ? 'declined' : 'forwarded',
      ids: rows.map((row) => row.id),
      contactId: form.text('contact') || null,
      note: read.has('silent') ? null : note.value,
      site: visit.site,
      signature: await signatureOf(visit),
      forwardSignature: await signatureOf(visit, { withAddress: false }),
      once,
    });
  },
  refusals,
  reloads: true,
  next: ({ id, hasSkipped }) => `${queuePath}?decision=${id}${hasSkipped ? '&sans-contact' : ''}`,
});
