import { inLang } from '#kit/base/i18n.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { dossierWords } from '../../core/dossier.messages.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { fileNow } from '../candidatures/progress.queries.ts';
import { ExpectedLine } from '../candidatures/status.component.tsx';
import { WaiverNote } from '../candidatures/waiver.component.tsx';
import { AwaitedRequests, awaitedRequests } from '../dossier/awaited-requests.component.tsx';
import { countInBrief } from '../dossier/figures/counts.rules.ts';
import { evidenceSlug } from '../dossier/figures/queries.ts';
import { missingFrom, type Task, tasksOf } from '../dossier/tasks.rules.ts';
import { attachmentWarnings } from '../letters/files/attachments.component.tsx';
import { planCheck } from '../plan/check.component.tsx';
import { filingWords } from './messages.ts';
import { MissingList } from './missing-items.component.tsx';
import { oldFigureWords } from './old-figures.messages.ts';
import { OldFigures } from './old-figures.page.tsx';
import { oldFigures } from './old-figures.queries.ts';
import { printWarningList } from './print-warnings.component.tsx';
import { printWarningWords } from './print-warnings.messages.ts';
import { readFiling, unchangedVersion } from './queries.ts';
import { voteWarnings } from './vote-warnings.component.tsx';
import { voteWarningWords } from './vote-warnings.messages.ts';

/** GET /candidatures/:slug/dossier/verification: everything missing at once, each with the page where it is fixed. */
export const showCompleteness: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(dossierWords, lang);
  const candidature = await ownDossier(visit);
  const { slug, call } = candidature;
  const read = await readFiling(ctx, candidature);
  const { draft } = read;
  const missing = missingFrom(call.content, draft);
  const tasks = tasksOf(call.content, draft).flatMap((group) => group.tasks);
  const countOf = ({ kind, key }: Pick<Task, 'kind' | 'key'>): string | undefined => {
    const indicator = kind === 'indicator' && call.content.indicators.find((one) => one.key === key);
    return indicator ? countInBrief(read.toFreeze.overview ?? [], evidenceSlug(indicator), lang) : undefined;
  };
  const old = await oldFigures(ctx, candidature);
  const warnings = await printWarningList(visit, candidature, read);
  const fileWarnings = await attachmentWarnings(visit, candidature);
  const votes = await voteWarnings(visit, candidature);
  const isReady = missing.length + old.length === 0 && !warnings && !fileWarnings && !votes;
  const warned =
    (votes && voteWarningWords.status) ??
    (warnings && printWarningWords.status) ??
    (fileWarnings && printWarningWords.filesStatus);
  const status =
    missing.length === 0 && old.length > 0
      ? oldFigureWords.count[lang](old.length)
      : missing.length === 0 && warned
        ? warned[lang]
        : w.missingCount(missing.length);
  const file = candidature.isExternal ? null : await fileNow(ctx, candidature.slug);
  const unchanged = await unchangedVersion(ctx, candidature, read.toFreeze);
  const requests = await awaitedRequests(visit, candidature);
  const showsStatus = requests.length === 0 || !isReady;
  return page(visit, {
    title: w.checkTitle,
    ...dossierFrame(lang, candidature),
    heading: { lead: missing.length > 0 ? w.checkLead : null },
    body: (
      <>
        {file && candidature.standing !== 'historical' && (
          <ExpectedLine visit={visit} expected={file.expected} />
        )}
        <AwaitedRequests visit={visit} candidature={candidature} requests={requests} />
        {showsStatus && (
          <Notice kind={isReady ? 'success' : 'warning'} text={status}>
            {unchanged !== null && <p>{filingWords.unchanged[lang](unchanged)}</p>}
            {missing.length === 0 &&
              unchanged === null &&
              visit.viewer.acting?.role !== 'territory_writer' && (
                <p>
                  <a
                    class="button"
                    href={visit.href(`/candidatures/${slug}/${candidature.isExternal ? 'externe' : 'depot'}`)}
                  >
                    {w.goFile}
                  </a>
                </p>
              )}
          </Notice>
        )}
        <MissingList visit={visit} slug={slug} missing={missing.filter((one) => !countOf(one))} />
        <Listed
          visit={visit}
          slug={slug}
          title={w.checkCounted}
          tasks={tasks.filter((task) => task.state === 'to-do' && countOf(task))}
          noteOf={(task) => w.countedMeanwhile(countOf(task) ?? '')}
        />
        {votes}
        {fileWarnings}
        {warnings}
        {await planCheck(visit, candidature)}
        <OldFigures visit={visit} slug={slug} figures={old} isAnnounced={missing.length === 0} />
        <Listed
          visit={visit}
          slug={slug}
          title={w.checkInProgress}
          tasks={tasks.filter((task) => task.state === 'in-progress')}
        />
        <Listed
          visit={visit}
          slug={slug}
          title={w.checkBlanks}
          tasks={tasks.filter((task) => task.state === 'blank' && task.kind !== 'reply')}
          noteOf={({ reason }) => reason && w.reason(reason)}
        />
        {draft.waivers.length > 0 && (
          <section aria-labelledby="waived">
            <h2 id="waived">{w.checkWaived}</h2>
            {draft.waivers.map((waiver) => (
              <WaiverNote key={waiver.item} visit={visit} waiver={waiver} />
            ))}
          </section>
        )}
      </>
    ),
  });
};

type ListedProps = {
  readonly visit: Visit;
  readonly slug: string;
  readonly title: string;
  readonly tasks: readonly Task[];
  readonly noteOf?: (task: Task) => string | null;
};

function Listed({ visit, slug, title, tasks, noteOf }: ListedProps) {
  if (tasks.length === 0) return null;
  return (
    <section>
      <h2>{title}</h2>
      <ul>
        {tasks.map((task) => (
          <li key={task.key}>
            <a href={visit.href(`/candidatures/${slug}${task.path}`)}>{task.name[visit.lang]}</a>
            {noteOf?.(task) && (
              <>
                <br />
                <span class="muted">{noteOf(task)}</span>
              </>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
