import type { VNode } from 'preact';
import { type Piece, pieceStream } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { documentExtensions } from '#kit/files/file-types.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { byField, type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { ownDossier } from '../../candidature/candidatures/access.page.ts';
import { listDeposits } from '../../candidature/candidatures/deposits.queries.ts';
import { type ExternalRecord, externalCall } from '../../candidature/candidatures/external.queries.ts';
import { dossierFrame } from '../../candidature/candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { readDraft } from '../../candidature/dossier/draft.queries.ts';
import { storeLook } from '../../candidature/dossier/embeds/look.actions.ts';
import { pieceWords } from '../../candidature/dossier/pieces/messages.ts';
import { missingFrom } from '../../candidature/dossier/tasks.rules.ts';
import { laterVotes } from '../../candidature/filing/later-votes.component.tsx';
import { filingWords } from '../../candidature/filing/messages.ts';
import { MissingList } from '../../candidature/filing/missing-items.component.tsx';
import { OldFigures } from '../../candidature/filing/old-figures.page.tsx';
import { oldFigures } from '../../candidature/filing/old-figures.queries.ts';
import { printWarningList } from '../../candidature/filing/print-warnings.component.tsx';
import { voteWarnings } from '../../candidature/filing/vote-warnings.component.tsx';
import { attachmentWarnings } from '../../candidature/letters/files/attachments.component.tsx';
import { dossierNavWords, dossierWords } from '../../core/dossier.messages.ts';
import { DownloadLinks } from '../../core/download-links.component.tsx';
import { labelPermissions } from '../../core/permissions.ts';
import { showFollowUp } from '../../held/follow-up/list.page.tsx';
import { sharingForm } from '../../held/follow-up/sharing.page.tsx';
import { pieceLimits } from '../../model/completeness.rules.ts';
import { isFiledAtOffice } from '../../model/office-application.rules.ts';
import { deletion } from './list.page.tsx';
import { externalRefusals, externalWords } from './messages.ts';
import { OfficeSteps } from './office-record.component.tsx';
import { officeRecordWords } from './office-record.messages.ts';
import { officeSteps } from './office-steps.page.tsx';
import { noDecision, noFiling, saveDecision, saveFiling } from './outcome.actions.ts';
import { decisionDocument } from './queries.ts';
import { ExternalStatus } from './status.component.tsx';

const results = ['awarded', 'refused', 'withdrawn'] as const;

interface External {
  readonly candidature: Candidature;
  readonly record: ExternalRecord;
  readonly document: Piece | null;
  /** The path of the page that shows the submission and the decision. */
  readonly path: string;
}

/** The application to an external call at this address, for its team. */
export async function loadExternal(visit: Visit): Promise<External> {
  const candidature = await ownDossier(visit);
  if (!candidature.isExternal) throw new Stop('NOT_FOUND');
  return {
    candidature,
    record: await externalCall(visit.ctx, candidature.id),
    document: await decisionDocument(visit.ctx, candidature.id),
    path: `/candidatures/${candidature.slug}/externe`,
  };
}

function crumbsOf(lang: Lang, { candidature, path }: External): Crumb[] {
  return [...dossierFrame(lang, candidature).crumbs, { path, label: dossierNavWords.outcome[lang] }];
}

/** /candidatures/:slug/externe/depot */
export const filingForm: ActScreens = actScreens({
  load: async (visit) => {
    const external = await loadExternal(visit);
    const { id, slug, call } = external.candidature;
    const warnings = (
      <>
        {await voteWarnings(visit, external.candidature)}
        {await attachmentWarnings(visit, external.candidature)}
        {await printWarningList(visit, external.candidature)}
        <OldFigures visit={visit} slug={slug} figures={await oldFigures(visit.ctx, external.candidature)} />
      </>
    );
    return { ...external, warnings, missing: missingFrom(call.content, await readDraft(visit.ctx, id)) };
  },
  page: (visit, { missing, warnings, ...external }) => {
    const { lang, ctx } = visit;
    const w = inLang(externalWords, lang);
    const { filed_on: filedOn, reference } = external.record;
    const freeze: Question = { kind: 'tick', name: 'freeze', label: w.freezeAgain, optional: true };
    return {
      title: filedOn ? w.editFiling : w.recordFiling,
      ...(filedOn
        ? { lead: w.correctsCover, saved: { filedOn, reference } }
        : { lead: w.filingLead, values: { filedOn: civilDay(ctx.now()) } }),
      crumbs: crumbsOf(lang, external),
      before: (
        <>
          {missing.length > 0 && (
            <Notice
              kind="warning"
              title={dossierWords.missingCount[lang](missing.length)}
              text={w.filedWithout}
            />
          )}
          <MissingList visit={visit} slug={external.candidature.slug} missing={missing} />
          {warnings}
        </>
      ),
      questions: [
        { kind: 'day', name: 'filedOn', label: w.filedOn },
        { kind: 'text', name: 'reference', label: w.reference, optional: true, maxlength: 256 },
        ...(filedOn ? [freeze] : []),
      ],
      button: w.save,
    };
  },
  act: async ({ ctx, viewer, site }, { candidature }, sent) => {
    const read = new FormReader(sent.form);
    const filing = read.result({
      filed_on: read.day('filedOn', civilDay(ctx.now())),
      reference: read.optional('text', 'reference') ?? '',
    });
    if (!filing.ok) return filing;
    const input = { filing: filing.value, freezesAgain: read.has('freeze'), sent };
    return saveFiling(ctx, viewer, candidature, {
      ...input,
      look: await storeLook({ ctx, site }, candidature),
    });
  },
  refusals: externalRefusals,
  faultFields: { DECIDED_BEFORE_FILING: 'filedOn' },
  next: (_done, _visit, { path }) => `${path}?enregistre`,
});

/** /candidatures/:slug/externe/decision */
export const decisionForm: ActScreens = actScreens({
  load: loadExternal,
  files: pieceLimits,
  page: ({ lang }, external) => {
    const w = inLang(externalWords, lang);
    const { decision, decided_on, label_from, label_until, note } = external.record;
    const when = { name: 'decision', is: ['awarded'] };
    const hint = external.document ? w.keepsDocument : pieceWords.accepted[lang];
    const remove: Question = {
      kind: 'tick',
      name: 'removeDocument',
      label: w.removeDocument,
      optional: true,
    };
    return {
      title: decision ? w.editDecision : w.recordDecision,
      crumbs: crumbsOf(lang, external),
      saved: { decision, decidedOn: decided_on, labelFrom: label_from, labelUntil: label_until, note },
      questions: [
        {
          kind: 'radio',
          name: 'decision',
          label: w.result,
          choices: results.map((value) => ({ value, label: w[value] })),
        },
        { kind: 'day', name: 'decidedOn', label: w.decidedOn },
        { kind: 'day', name: 'labelFrom', label: w.labelFrom, optional: true, when },
        { kind: 'day', name: 'labelUntil', label: w.labelUntil, optional: true, when },
        { kind: 'long', name: 'note', label: w.note, optional: true, maxlength: 5000 },
        {
          kind: 'files',
          name: 'files',
          label: w.document,
          hint,
          optional: true,
          accept: documentExtensions,
        },
        ...(external.document ? [remove] : []),
      ],
      button: w.save,
    };
  },
  act: async ({ ctx, viewer }, { candidature }, sent) => {
    const read = new FormReader<'UNTIL_BEFORE_FROM'>(sent.form);
    const result = read.choice('decision', results);
    const decidedOn = read.day('decidedOn', civilDay(ctx.now()));
    const labelDay = (field: string): string | null =>
      result === 'awarded' ? read.optional('day', field) : null;
    const [from, until] = [labelDay('labelFrom'), labelDay('labelUntil')];
    if (until !== null && read.sound('labelFrom', 'decidedOn') && until <= (from ?? decidedOn))
      read.object('labelUntil', 'UNTIL_BEFORE_FROM');
    const note = read.has('note') ? read.text('note', 5000) : '';
    const decision = read.result({
      decision: result,
      decided_on: decidedOn,
      label_from: from,
      label_until: until,
      note,
    });
    if (!decision.ok) return decision;
    const document = sent.files[0] ?? (read.has('removeDocument') ? 'remove' : 'keep');
    return saveDecision(ctx, viewer, candidature, { decision: decision.value, document, sent });
  },
  refusals: externalRefusals,
  faultFields: { DECIDED_BEFORE_FILING: 'decidedOn' },
  next: (_done, _visit, { path }) => `${path}?enregistre`,
});

function removalForm(what: 'Filing' | 'Decision'): DeclaredForm<External> {
  return declareForm({
    load: loadExternal,
    form: ({ lang }, { path }) => ({
      path,
      hidden: { act: `remove${what}` },
      folded: externalWords[`remove${what}`][lang],
      intro: externalWords[`remove${what}Hint`][lang],
      button: { label: externalWords[`remove${what}`][lang], kind: 'danger' },
    }),
    act: ({ ctx, viewer }, { candidature }, sent) =>
      what === 'Filing'
        ? saveFiling(ctx, viewer, candidature, { filing: noFiling, freezesAgain: false, sent })
        : saveDecision(ctx, viewer, candidature, { decision: noDecision, document: 'remove', sent }),
    refusals: externalRefusals,
    back: (_visit, { path }) => `${path}?enregistre`,
  });
}

const filingRemoval = removalForm('Filing');
const decisionRemoval = removalForm('Decision');

export const postOutcome: Screen = byField('act', {
  removeFiling: filingRemoval.postOn(showOutcome),
  removeDecision: decisionRemoval.postOn(showOutcome),
  delete: deletion.postOn(showOutcome),
  share: sharingForm.postOn(showFollowUp),
});

/** GET /candidatures/:slug/externe: when the application was sent, and what was decided. */
export async function showOutcome(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(externalWords, lang);
  const external = await loadExternal(visit);
  const { candidature, record, path } = external;
  const isLead = may(visit.viewer, labelPermissions, 'candidature.file', candidature.organisationId);
  const [isFiled, isDecided] = [record.filed_on !== null, record.decision !== null];
  const isAtOffice = isFiledAtOffice(record);
  const deposits = await listDeposits(ctx, candidature.id);
  const versions = deposits.map((one) => one.number);
  const sent = deposits.find((one) => one.number === record.deposit);
  return page(visit, {
    title: dossierNavWords.outcome[lang],
    ...dossierFrame(lang, candidature),
    heading: {
      kicker: candidature.title[lang],
      ...(!isAtOffice && !isFiled && { lead: w.outcomeLead }),
      details: <ExternalStatus visit={visit} record={record} />,
    },
    actions: [
      isLead &&
        (isFiled || !isAtOffice) && {
          path: `${path}/depot`,
          label: isFiled ? w.editFiling : w.recordFiling,
          main: !isFiled && !isDecided && !record.office_record,
        },
      isLead && {
        path: `${path}/decision`,
        label: isDecided ? w.editDecision : w.recordDecision,
        main: isFiled && !isDecided,
      },
    ],
    notice: isLead
      ? visit.url.searchParams.has('enregistre') && { kind: 'success', text: w.saved }
      : { kind: 'info', text: w.leadOnly },
    body: (
      <>
        <OfficeSteps lang={lang} record={record.office_record} />
        {await officeSteps(visit, candidature)}
        <section class="stack" aria-labelledby="filing">
          <h2 id="filing">{w.filing}</h2>
          <FilingFacts visit={visit} external={external} versions={versions} />
          {isLead && isFiled && <filingRemoval.Form visit={visit} thing={external} />}
        </section>
        {sent && (await laterVotes(visit, candidature.id, sent.at))}
        <section class="stack" aria-labelledby="decision">
          <h2 id="decision">{w.decision}</h2>
          <DecisionFacts visit={visit} external={external} />
          {isLead && isDecided && <decisionRemoval.Form visit={visit} thing={external} />}
        </section>
        {isLead && !isFiled && !isAtOffice && !isDecided && (
          <deletion.Form visit={visit} thing={{ ...record, slug: candidature.slug }} />
        )}
      </>
    ),
  });
}

interface FactsProps {
  readonly visit: Visit;
  readonly external: External;
}

function FilingFacts({
  visit,
  external: { candidature, record },
  versions,
}: FactsProps & { readonly versions: readonly number[] }): VNode {
  const { lang } = visit;
  const w = inLang(externalWords, lang);
  const folder = `/candidatures/${candidature.slug}`;
  const link = (number: number): VNode => (
    <p key={number}>
      <a href={visit.href(`${folder}/depots/${number}`)}>{filingWords.version[lang](number)}</a>
    </p>
  );
  const others = versions.filter((number) => number !== record.deposit);
  return (
    <>
      {record.deposit === null && (
        <p>{isFiledAtOffice(record) ? officeRecordWords.filed[lang] : w.notFiled}</p>
      )}
      {versions.length > 0 && (
        <dl class="facts">
          {record.filed_on && <Fact term={w.filedOn}>{formatPartialDate(record.filed_on, lang)}</Fact>}
          {record.reference && <Fact term={w.reference}>{record.reference}</Fact>}
          {record.deposit !== null && <Fact term={w.sentVersion}>{link(record.deposit)}</Fact>}
          {others.length > 0 && <Fact term={w.otherVersions}>{others.map(link)}</Fact>}
        </dl>
      )}
      <DownloadLinks
        visit={visit}
        folder={record.deposit === null ? folder : `${folder}/depots/${record.deposit}`}
      />
    </>
  );
}

function DecisionFacts({ visit, external: { record, document, path } }: FactsProps): VNode {
  const { lang } = visit;
  const w = inLang(externalWords, lang);
  if (record.decision === null) return <p>{w.notDecided}</p>;
  return (
    <dl class="facts">
      <Fact term={w.result}>{w[record.decision]}</Fact>
      <Fact term={w.decidedOn}>{formatPartialDate(record.decided_on, lang)}</Fact>
      {record.label_from && <Fact term={w.labelFrom}>{formatPartialDate(record.label_from, lang)}</Fact>}
      {record.label_until && <Fact term={w.labelUntil}>{formatPartialDate(record.label_until, lang)}</Fact>}
      {record.note && (
        <Fact term={w.note}>
          <TypedText text={record.note} />
        </Fact>
      )}
      {document && (
        <Fact term={w.document}>
          <a href={visit.href(`${path}/decision/document`)} download={document.filename} data-turbo="false">
            {document.filename}
          </a>
        </Fact>
      )}
    </dl>
  );
}

export const downloadDecision: Screen = async (visit) =>
  found(await pieceStream(visit.ctx, found((await loadExternal(visit)).document)));
