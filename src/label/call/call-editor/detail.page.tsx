import type { ComponentChildren, VNode } from 'preact';
import { callFrame, DifferenceTable } from '#intake/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { formatPartialDate, isPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { fillingWords } from '#kit/questionnaire/messages.ts';
import { questionnaireDifferences } from '#kit/questionnaire/summary.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { type JsonObject, listUnder, textIn, textUnder, under } from '../../model/draft-field.rules.ts';
import { callFields, dateLabels } from '../calls/call-fields.rules.ts';
import { checkCallFile, type PublishFault } from '../calls/call-file.queries.ts';
import { callFileOf } from '../calls/call-file.rules.ts';
import { callDifferences } from '../calls/difference.rules.ts';
import { draftCallWords } from '../calls/editor.messages.ts';
import { labelListing } from '../calls/listing.queries.ts';
import { lastEdition } from '../calls/queries.ts';
import { datesForm } from './dates.page.ts';
import {
  abandonEditionDraft,
  type DraftRead,
  publishEditionDraft,
  saveEditionDraft,
} from './draft.actions.ts';
import { DraftFaults, listedDraft, openDraft, placeOf } from './draft.component.tsx';
import { questionnaireIn } from './draft-file.rules.ts';
import { raised } from './draft-form.rules.ts';
import { criteriaKeys, draftPages, withNewCriterion, withoutCriterion } from './draft-parts.rules.ts';
import { toCandidatesOf } from './mailed.component.ts';
import type { EditionDraft } from './queries.ts';

type Props = {
  readonly visit: Visit;
  readonly draft: EditionDraft;
  readonly faults: readonly PublishFault[];
};

/** The pages of a draft, each with how much there is to mend; criteria in their order, with their weights. */
export function DraftTasks({ visit, draft, faults }: Props) {
  const { lang } = visit;
  const w = inLang(draftCallWords, lang);
  const criteria = listUnder(draft.file, 'criteria');
  const weights = criteria.map((one) => under(one, 'weight'));
  const sum = weights.reduce<number>((all, one) => all + (typeof one === 'number' ? one : 0), 0);
  const line = { visit, draft, faults };
  return (
    <>
      <section class="task-group" aria-labelledby="pages">
        <h2 id="pages">{w.pages}</h2>
        <ul class="tasks">
          {draftPages.map((page) => (
            <TaskLine key={page} {...line} page={page} name={w[page]} />
          ))}
          <TaskLine {...line} page="questionnaire" name={fillingWords.questionnaire[lang]} />
        </ul>
      </section>
      <section class="task-group" aria-labelledby="criteria">
        <h2 id="criteria">{w.criteria}</h2>
        <ol class="tasks">
          {criteria.map((one, rank) => {
            const key = textUnder(one, 'key');
            const name = `${key}. ${textIn(under(one, 'name'), lang) || w.unnamed}`;
            const weight = textUnder(one, 'weight');
            return (
              <TaskLine key={key} {...line} page={key} name={name}>
                <p class="task-hint">{weight === '' ? w.notWeighted : w.weight(weight)}</p>
                <div class="row">
                  {rank > 0 && (
                    <ActButton visit={visit} draft={draft} act={`up:${key}`} label={w.up} about={name} />
                  )}
                  <ActButton
                    visit={visit}
                    draft={draft}
                    act={`remove:${key}`}
                    label={w.remove}
                    about={name}
                  />
                </div>
              </TaskLine>
            );
          })}
        </ol>
        {weights.some((one) => one !== null) && <p>{w.weightsSum(String(sum))}</p>}
        {criteria.length < 9 && <ActButton visit={visit} draft={draft} act="add" label={w.addCriterion} />}
      </section>
    </>
  );
}

type LineProps = Props & {
  readonly page: string;
  readonly name: string;
  readonly children?: ComponentChildren;
};

function TaskLine({ visit, draft, faults, page, name, children }: LineProps) {
  const w = inLang(draftCallWords, visit.lang);
  const count = faults.filter((fault) => placeOf(draft.file, fault).page === page).length;
  return (
    <li class="task" data-state={count === 0 ? 'done' : 'to-do'}>
      <a class="task-name" href={visit.href(`/appels/brouillons/${draft.slug}/${page}`)}>
        {name}
      </a>
      <span class="badge" data-tone={count === 0 ? 'success' : 'todo'}>
        {count === 0 ? w.pageFine : w.toMend(count)}
      </span>
      {children}
    </li>
  );
}

type ButtonProps = Omit<Props, 'faults'> & {
  readonly act: string;
  readonly label: string;
  readonly about?: string;
};

function ActButton({ visit, draft, act, label, about }: ButtonProps): VNode {
  const kind = act === 'publish' && !lacksDeadline(draft) ? undefined : 'secondary';
  return (
    <draftAct.Form
      visit={visit}
      thing={draft}
      about={about}
      mails={act === 'publish' ? () => toCandidatesOf(visit.ctx, draft.slug) : null}
      button={{ label, kind, name: 'act', value: act }}
    />
  );
}

/** Refused when the draft is no longer the one that was read. */
export const draftAct = declareForm({
  load: openDraft,
  form: (_, { slug, version }) => ({
    path: `/appels/brouillons/${slug}`,
    hidden: { version: String(version) },
    button: [],
  }),
  act: (visit, { slug }, { form }) =>
    actOnDraft(visit, form.text('act'), { slug, version: Number(form.text('version')) || 0 }),
  refusals: { STALE: draftCallWords.STALE, NOT_READY: draftCallWords.NOT_READY },
  statuses: { STALE: 409, NOT_READY: 200 },
  next: (path) => path,
  back: (_, { slug }) => `/appels/brouillons/${slug}`,
});

/** Publishes, abandons, or changes the list of criteria. Answers the page to go to. */
async function actOnDraft(
  { ctx, viewer, site }: Visit,
  act: string,
  read: DraftRead,
): Promise<Result<string, 'STALE' | 'NOT_READY'>> {
  if (act === 'publish') {
    const done = await publishEditionDraft(ctx, read, site.publicUrl);
    if (done.ok) return ok(`/appels/${read.slug}`);
    return refuse(done.refusals.some((one) => one.code === 'STALE') ? 'STALE' : 'NOT_READY');
  }
  if (act === 'abandon') {
    const done = await abandonEditionDraft(ctx, read);
    return done.ok ? ok('/appels/brouillons') : refuse('STALE');
  }
  const done = await saveEditionDraft(ctx, viewer, {
    ...read,
    looksAt: (file) => file,
    write: criteriaAct(act),
  });
  return done.ok ? ok(`/appels/brouillons/${read.slug}#criteria`) : done;
}

/** `add`, `up:C2`, `remove:C2`; anything else changes nothing. */
function criteriaAct(act: string): (file: JsonObject) => JsonObject {
  const [verb, key = ''] = act.split(':');
  if (verb === 'add') return withNewCriterion;
  if (verb === 'remove') return (file) => withoutCriterion(file, key);
  return (file) => ({
    ...file,
    criteria:
      verb === 'up'
        ? raised(listUnder(file, 'criteria'), criteriaKeys(file).indexOf(key))
        : listUnder(file, 'criteria'),
  });
}

/** A correction of a call that was published without one is not asked again. */
function lacksDeadline({ file }: EditionDraft): boolean {
  return under(file, 'version') === 1 && under(file, 'closes') === null;
}

function InvitationNote({ visit, draft: { file, slug } }: Pick<Props, 'visit' | 'draft'>): VNode | null {
  if (under(under(file, 'parameters'), 'selfSignUp') === true) return null;
  const w = inLang(draftCallWords, visit.lang);
  return (
    <p>
      {w.byInvitation}{' '}
      <a href={visit.href(`/appels/brouillons/${slug}/cadre#f-parameters.selfSignUp`)}>{w.changeSignUp}</a>
    </p>
  );
}

/** What is left to do: fix the draft, give it a deadline, or publish it. */
function NextStep({ visit, draft, faults }: Props): VNode {
  const w = inLang(draftCallWords, visit.lang);
  if (faults.length > 0)
    return (
      <Notice kind="warning">
        <h2 id="faults" class="notice-title">
          {w.faultsTitle(faults.length)}
        </h2>
        <DraftFaults visit={visit} slug={draft.slug} file={draft.file} faults={faults} />
      </Notice>
    );
  const publishing = (
    <>
      <InvitationNote visit={visit} draft={draft} />
      <p>{w.publishLead}</p>
      <ActButton visit={visit} draft={draft} act="publish" label={w.publish} />
    </>
  );
  if (lacksDeadline(draft))
    return (
      <section class="stack" aria-labelledby="dates">
        <h2 id="dates">{w.chooseDates}</h2>
        <datesForm.Form visit={visit} thing={draft} />
        <Fold title={w.withoutDeadline} compact>
          <p>{under(draft.file, 'kind') === 'dated' ? w.staysClosed : w.staysOpen}</p>
          {publishing}
        </Fold>
      </section>
    );
  const closes = textUnder(draft.file, 'closes');
  return (
    <Notice kind="success">
      <h2 id="fine" class="notice-title">
        {w.fine}
      </h2>
      {isPartialDate(closes) && (
        <p>
          {dateLabels.closes[visit.lang]} {formatPartialDate(closes, visit.lang)}.
        </p>
      )}
      {publishing}
    </Notice>
  );
}

/** GET /appels/brouillons/:slug: everything that a draft lacks or contradicts, at once, and its pages. */
export const showDraft: Screen = async (visit) => {
  const draft = await openDraft(visit);
  const { ctx, lang } = visit;
  const w = inLang(draftCallWords, lang);
  const { file, slug } = draft;
  const checked = await checkCallFile(ctx, file);
  const faults = checked.ok ? [] : checked.refusals;
  const before = await lastEdition(ctx, slug);
  const was = before && (callFileOf(before) as JsonObject);
  const changes = was
    ? [
        ...callDifferences(callFields, { was, now: file, files: [was, file] }),
        ...questionnaireDifferences(questionnaireIn(was), questionnaireIn(file)),
      ]
    : [];
  const call = { ...listedDraft(draft), kind: labelListing };
  const tabs = { overview: call.path, questionnaire: `${call.path}/questionnaire` };
  const frame = callFrame(visit, { call, tabs, main: null, others: [] });
  return page(visit, {
    ...frame,
    heading: { ...frame.heading, kicker: w.kicker(textUnder(file, 'version')) },
    body: (
      <>
        <NextStep visit={visit} draft={draft} faults={faults} />
        <DraftTasks visit={visit} draft={draft} faults={faults} />
        {changes.length > 0 && (
          <div class="stack">
            <h2 id="changes">{w.changes}</h2>
            <DifferenceTable visit={visit} title={w.changes} sides={[w.was, w.now]} differences={changes} />
          </div>
        )}
        <section class="stack" aria-labelledby="otherwise">
          <h2 id="otherwise">{w.otherwise}</h2>
          <p>
            <a href={visit.href(`/appels/brouillons/${slug}/fichier`)}>{w.file}</a>
          </p>
          <ActButton visit={visit} draft={draft} act="abandon" label={w.abandon} />
        </section>
      </>
    ),
  });
};
