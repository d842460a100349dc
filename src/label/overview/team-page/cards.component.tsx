import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { roleNames } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Card, CardColumns, CardRows } from '#kit/ui/record/card.tsx';
import { ProgressBar } from '#kit/ui/record/parts-bar.tsx';
import { hiddenFromDemo, teamOf } from '#people/public.ts';
import { Logo } from '#register/parts.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { noteWords } from '../../candidature/council-note/messages.ts';
import { notePath } from '../../candidature/council-note/rules.ts';
import { draftImages } from '../../candidature/dossier/answers/rules.ts';
import type { SavedDraft } from '../../candidature/dossier/draft.queries.ts';
import { missingFrom, tasksOf, writingPath } from '../../candidature/dossier/tasks.rules.ts';
import { stageWords } from '../../candidature/drafting/messages.ts';
import type { DraftProgress } from '../../candidature/drafting/progress.queries.ts';
import { oldFigureWords } from '../../candidature/filing/old-figures.messages.ts';
import { oldFigures } from '../../candidature/filing/old-figures.queries.ts';
import { lettersPath } from '../../candidature/letters/paths.rules.ts';
import { requestWords } from '../../candidature/letters/requests/messages.ts';
import { slideWords } from '../../candidature/slides/messages.ts';
import { talkPath } from '../../candidature/slides/plan.rules.ts';
import { teamWords } from '../../candidature/team/messages.ts';
import { outsideVoteWords } from '../../candidature/team/outside-vote.messages.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import { fileId } from '../../model/rich-answer.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { Vote } from '../desk/cards.component.tsx';
import { teamPageWords } from './messages.ts';

const missingShown = 3;
const championsShown = 6;

export function checkPath({ slug }: Candidature): string {
  return `/candidatures/${slug}/dossier/verification`;
}

/** How much is missing, and the first things to do. */
export async function missingCard(visit: Visit, candidature: Candidature, draft: SavedDraft): Promise<VNode> {
  const { ctx, lang, href } = visit;
  const w = inLang(teamPageWords, lang);
  const missing = missingFrom(candidature.call.content, draft);
  const old = (await oldFigures(ctx, candidature)).length;
  const rows = missing.slice(0, missingShown).map(({ kind, key, name, path }, rank) => ({
    text: <span id={`missing-${rank}`}>{name[lang]}</span>,
    end: (
      <a
        class="button"
        data-kind="secondary"
        href={href(`/candidatures/${candidature.slug}${writingPath({ kind, key, path })}`)}
        aria-describedby={`missing-${rank}`}
      >
        {w[kind]}
      </a>
    ),
  }));
  const toUpdate = old > 0 && <a href={href(checkPath(candidature))}>{oldFigureWords.count[lang](old)}</a>;
  const inProgress = tasksOf(candidature.call.content, draft)
    .flatMap((group) => group.tasks)
    .filter((task) => task.state === 'in-progress').length;
  const count =
    missing.length === 0 && inProgress > 0
      ? w.inProgress(inProgress)
      : dossierWords.missingCount[lang](missing.length);
  return (
    <Card id="missing" title={missing.length === 0 && toUpdate ? toUpdate : count}>
      <CardRows rows={rows} />
      {missing.length > rows.length && <p class="field-hint">{w.others(missing.length - rows.length)}</p>}
      {missing.length > 0 && toUpdate && <p>{toUpdate}</p>}
    </Card>
  );
}

interface Props {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly progress: DraftProgress;
}

export function SupportCards(props: Props): VNode {
  return (
    <CardColumns>
      <Letters {...props} />
      <Votes {...props} />
    </CardColumns>
  );
}

/** The target is the number of letters that were asked for. */
function Letters({ visit: { lang, href }, candidature, progress }: Props): VNode {
  const w = inLang(teamPageWords, lang);
  const { asked, signed, awaited, signatories } = progress.letters;
  const label = asked === 0 && mayStillChange(candidature.state) ? w.askLetters : w.seeLetters;
  return (
    <Card id="supporters" title={w.supporters} link={{ href: href(lettersPath(candidature.slug)), label }}>
      {asked === 0 ? (
        <p class="muted">{w.noLetter}</p>
      ) : (
        <ProgressBar done={signed} total={asked} text={stageWords.letters[lang](signed, asked)} />
      )}
      {awaited > 0 && <p>{requestWords.awaited[lang](awaited)}</p>}
      {signed > 0 && (
        <p class="field-hint">{signatories.join(', ') + (signed > signatories.length ? '…' : '')}</p>
      )}
    </Card>
  );
}

function Votes({ visit, candidature: { slug, state }, progress: { votes } }: Props): VNode {
  const { lang, href } = visit;
  return (
    <Card id="council-support" title={teamPageWords.vote[lang]}>
      {votes.length === 0 && <p class="muted">{teamPageWords.noVote[lang]}</p>}
      {votes.map((vote) => (
        <Vote key={vote.id} visit={visit} vote={vote} />
      ))}
      {mayStillChange(state) && (
        <p class="teamwork-line no-print">
          <a href={href(notePath(slug))}>{noteWords.title[lang]}</a>
          <a href={href(`/candidatures/${slug}/dossier/deliberations`)}>{outsideVoteWords.title[lang]}</a>
        </p>
      )}
      <p class="teamwork-line no-print">
        <a href={href(talkPath(slug))}>{slideWords.title[lang]}</a>
      </p>
    </Card>
  );
}

export function ChampionsCard({ visit: { lang, href }, candidature, progress }: Props): VNode | null {
  const w = inLang(teamPageWords, lang);
  if (!progress.champions) return null;
  const { block, path } = progress.champions;
  const items = block?.[lang].items ?? [];
  const rows = items.slice(0, championsShown).map(({ label }, rank) => {
    const logo = block?.logos?.[rank];
    const src = logo ? href(`${draftImages(candidature.slug)}/${fileId(logo)}`) : null;
    return { picture: <Logo name={label} logo={null} src={src} />, text: label };
  });
  const label = items.length > rows.length ? w.allChampions(items.length) : w.chooseChampions;
  return (
    <Card
      id="champions"
      title={w.champions}
      link={(!block || items.length > rows.length) && { href: href(path), label }}
    >
      {rows.length === 0 ? <p class="muted">{w.noChampion}</p> : <CardRows rows={rows} />}
    </Card>
  );
}

export async function teamCard(visit: Visit, { slug, organisationId }: Candidature): Promise<VNode> {
  const { ctx, lang, href } = visit;
  const w = inLang(dossierWords, lang);
  const hiddenIds = await hiddenFromDemo(visit);
  const rows = (await teamOf(ctx, organisationId))
    .filter((one) => !hiddenIds.has(one.mandateId))
    .map(({ name, role, startsOn }) => ({
      text: `${name ?? w.erased}, ${roleNames[role][lang]}`,
      detail: w.since(formatPartialDate(startsOn, lang)),
    }));
  return (
    <Card id="team" title={w.team}>
      <CardRows rows={rows} />
      <p class="field-hint">{w.lead}</p>
      <p>
        <a href={href(`/candidatures/${slug}/dossier/equipe`)}>{teamWords.manage[lang]}</a>
      </p>
    </Card>
  );
}
