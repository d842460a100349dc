import type { VNode } from 'preact';
import type { Piece } from '#evidence/public.ts';
import { ClosedDraft, documentWords } from '#intake/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { documentSlots, filesIn } from '#kit/questionnaire/files.ts';
import { evaluateFilling, type Filling } from '#kit/questionnaire/filling.ts';
import { stillToDo } from '#kit/questionnaire/filling-view.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { readCalls } from '../ledger/envelopes.queries.ts';
import type { Call } from '../model/call.rules.ts';
import { applyPath, draftPath } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { applicantMandates } from '../model/rights.rules.ts';
import { draftWords } from './drafts.messages.ts';
import { deadlineFor, draftsOf } from './drafts.queries.ts';
import { requestField } from './request-fields.component.ts';

interface Props {
  readonly visit: Visit;
  readonly filling: Filling;
}

/** After a save: what the draft still lacks, each item linked to where it is filled in. */
export function DraftSaved({
  visit: { lang },
  filling,
  questions,
}: Props & { readonly questions: readonly Question[] }): VNode {
  const w = inLang(draftWords, lang);
  const { texts } = filling;
  // An organisation abroad gives its registration number instead.
  const unused = texts['country'] || texts['registration'] ? ['siret'] : ['country', 'registration'];
  const unasked = ['noCompany', ...unused, ...(texts['noCompany'] ? ['siret'] : [])];
  const missing = questions.flatMap((question) =>
    question.kind === 'custom'
      ? stillToDo(filling)
      : fieldsOf([question], lang)
          .filter((one) => !one.optional && !texts[one.name] && !unasked.includes(one.name))
          .map((one) => ({ label: one.label, href: `#f-${one.name}` })),
  );
  const isEligible = evaluateFilling(filling).brokenRules.length === 0;
  return (
    <Notice kind="success" title={w.saved} text={missing.length > 0 ? w.stillMissing : isEligible && w.ready}>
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

/** In the form: the files that no question in view shows. Those of a hidden question will not be submitted. */
export function OtherDocuments(
  props: Props & { readonly call: Call; readonly files: readonly Piece[] },
): VNode | null {
  const { visit, filling, call, files } = props;
  const { shown } = evaluateFilling(filling);
  const rows = documentSlots(questionnaireOf(call.rules), files).filter(
    ({ key, slot }) => !shown.has(key ?? '') && filesIn(files, slot).length > 0,
  );
  if (rows.length === 0) return null;
  return (
    <dl class="facts">
      {rows.map(({ key, slot, text }) => (
        <Fact key={slot} term={text[visit.lang]}>
          {filesIn(files, slot)
            .map((file) => file.filename)
            .join(', ')}
          {key !== null && <p class="field-hint">{documentWords.notFiled[visit.lang]}</p>}
        </Fact>
      ))}
    </dl>
  );
}

/** For a draft whose call has closed. */
export function DraftAnswers(
  props: Props & {
    readonly call: Call;
    readonly organisationId: string;
    readonly documentsPath: string | null;
  },
): VNode {
  const { visit, filling, call, organisationId } = props;
  const { lang } = visit;
  const field = requestField(call, { lang, today: actionContextOf(visit).today, filling, organisationId });
  return <ClosedDraft {...props} questions={field.parts.questions('', lang)} />;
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
