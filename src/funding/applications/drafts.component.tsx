import type { VNode } from 'preact';
import type { Piece } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { readCalls } from '../ledger/envelopes.queries.ts';
import { type Call, documentSlots, missingDocuments } from '../model/call.rules.ts';
import { applyPath, draftPath } from '../model/paths.rules.ts';
import { applicantMandates } from '../model/rights.rules.ts';
import { draftWords } from './drafts.messages.ts';
import { type Draft, deadlineFor, draftsOf } from './drafts.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly call: Call;
  readonly draft: Draft;
  readonly files: readonly Piece[];
  readonly questions: readonly Question[];
}

/** After a save: what the draft still lacks, each item linked to where it is filled in. */
export function DraftSaved({ visit, call, draft, files, questions }: Props): VNode {
  const { lang } = visit;
  const w = inLang(draftWords, lang);
  const isAbroad = Boolean(draft.fields['country'] || draft.fields['registration']);
  const missing = [
    ...fieldsOf(questions, lang)
      .filter((one) => !one.optional && one.kind !== 'tick' && !draft.fields[one.name])
      // An organisation abroad gives its registration number instead.
      .filter((one) => !(isAbroad ? ['siret'] : ['country', 'registration']).includes(one.name))
      .map((one) => ({ label: one.label, href: `#f-${one.name}` })),
    ...missingDocuments(call, files).map((one) => ({
      label: one.text[lang],
      href: visit.href(draftPath(draft.id)),
    })),
  ];
  return (
    <Notice kind="success" title={w.saved} text={missing.length > 0 ? w.stillMissing : w.ready}>
      {missing.length > 0 && (
        <ul>
          {missing.map(({ label, href }) => (
            <li key={label}>
              <a href={href}>{label}</a>
            </li>
          ))}
        </ul>
      )}
    </Notice>
  );
}

/** In the form: each document, with its files or a mark that it is missing. */
export function DocumentList({ visit, call, files }: Omit<Props, 'draft' | 'questions'>): VNode | null {
  const { lang } = visit;
  const w = inLang(draftWords, lang);
  const rows = documentSlots(call, files)
    .map((one) => ({
      ...one,
      names: files.filter(({ slot }) => slot === one.slot).map((file) => file.filename),
    }))
    .filter((one) => !one.optional || one.names.length > 0);
  if (rows.length === 0) return null;
  return (
    <dl class="facts">
      {rows.map(({ slot, text, names }) => (
        <Fact key={slot} term={text[lang]}>
          {names.join(', ') || (
            <span class="badge" data-tone="warning">
              {w.toAttach}
            </span>
          )}
        </Fact>
      ))}
    </dl>
  );
}

/** The drafts of this person's organisations, above their applications. */
export async function draftList(visit: Visit): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const w = inLang(draftWords, lang);
  const mandates = applicantMandates(visit.viewer);
  const drafts = await draftsOf(
    ctx,
    mandates.map((one) => one.organisationId),
  );
  if (drafts.length === 0) return null;
  const items: VNode[] = [];
  for (const call of await readCalls(ctx))
    for (const { id, organisationId } of drafts.filter((one) => one.callId === call.id)) {
      const isOpen = (await deadlineFor(actionContextOf(visit), call, organisationId)) !== false;
      const owner = mandates.length > 1 && mandates.find((one) => one.organisationId === organisationId);
      items.push(
        <li key={id}>
          <a href={visit.href(isOpen ? applyPath(call, organisationId) : draftPath(id))}>
            {call.title[lang]}
          </a>
          {owner && ` (${owner.organisationName})`} {!isOpen && <span class="badge">{w.callClosed}</span>}
        </li>,
      );
    }
  return (
    <Notice kind="info" title={w.drafts}>
      <ul>{items}</ul>
    </Notice>
  );
}
