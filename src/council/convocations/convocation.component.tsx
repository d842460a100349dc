import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { refuse } from '#kit/base/result.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { WordedRefusal } from '#kit/forms/faults.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { NoteText, PieceLine } from '../agenda/item.component.tsx';
import { ApplicationLink, DraftResolution, PaperLinks } from '../agenda/papers.component.tsx';
import { itemPapersWords } from '../agenda/papers.messages.ts';
import { DeclarationsToReview } from '../attendance/interests.component.tsx';
import { Panel } from '../core/panel.component.tsx';
import { convocationPermissions } from '../core/permissions.ts';
import { bracketed, capitalised, citation } from '../core/wording.rules.ts';
import type { ProfileName } from '../law/profile.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import { quorumRequired } from '../model/quorum-required.rules.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { articleBehindRefusal, type ConvocationRefusal, leftWithoutQuorum } from './checks.rules.ts';
import { copyWords } from './copies.messages.ts';
import { lateWords } from './late.messages.ts';
import { cancellationWords, convocationRefusals, convocationWords, urgencyWords } from './messages.ts';
import { type Convocation, owesCopy } from './queries.ts';
import { NoticeWarnings } from './warnings.component.tsx';
import { noticeWarnings } from './warnings.rules.ts';

interface ConvenedItemMoreProps {
  readonly visit: Visit;
  readonly slug: string;
  readonly convocation: Convocation;
  readonly item: Pick<ItemNow, 'id' | 'rank' | 'object' | 'subject' | 'carriedFrom'>;
  readonly personalLink?: string | undefined;
}

/** What was sent with an item: its object, the quorum it needs in a second sitting, its note, its draft, its pieces. */
export function ConvenedItemMore({ visit, slug, convocation, item, personalLink }: ConvenedItemMoreProps) {
  const { lang } = visit;
  const w = inLang(convocationWords, lang);
  const sent = convocation.items.get(item.id);
  if (!sent) return null;
  const draft = sent.texts.at(-1);
  const rule = quorumRequired(convocation, item, profiles[convocation.profile].rules);
  return (
    <div class="stack" data-gap="small">
      {convocation.notice === 'second' && (
        <p class="agenda-meta">
          {capitalised(rule.says[lang])} ({citation(rule.article, lang)}
          ).{' '}
          {sent.carriedFrom && (
            <a href={visit.href(`/conseil/seances/${sent.carriedFrom.slug}`)}>
              {w.carriedFrom} {sent.carriedFrom.rank}
            </a>
          )}
        </p>
      )}
      <p>{item.object}</p>
      <ApplicationLink visit={visit} item={item} />
      {sent.note !== null && (
        <details>
          <summary>
            {w.note}
            <span class="visually-hidden"> {item.rank}</span>
          </summary>
          <NoteText text={sent.note} topHeading={4} />
        </details>
      )}
      {draft && (
        <details>
          <summary>
            {itemPapersWords.draft[lang]}
            <span class="visually-hidden"> {item.rank}</span>
          </summary>
          <DraftResolution lang={lang} text={draft} topHeading={4} />
        </details>
      )}
      {(sent.note !== null || draft) && (
        <PaperLinks
          visit={visit}
          slug={slug}
          rank={item.rank}
          hasSlides={sent.hasSlides}
          personalLink={personalLink}
        />
      )}
      {sent.pieces.length > 0 && (
        <ul class="pieces">
          {sent.pieces.map((piece) => (
            <PieceLine
              key={piece.id}
              visit={visit}
              piece={piece}
              path={`/conseil/seances/${slug}/points/${item.rank}/pieces/${piece.id}`}
            />
          ))}
        </ul>
      )}
    </div>
  );
}

/** What its convocation asks of a sitting on the desks: to rule on the urgency, no quorum to count, or to convene again. */
export function ConvocationConduct({ visit, sitting }: { visit: Visit; sitting: SittingNow }) {
  const w = inLang({ ...convocationWords, ...urgencyWords }, visit.lang);
  const base = `/conseil/seances/${sitting.slug}`;
  const { convocation } = sitting;
  if (convocation === null) return <DeclarationsToReview visit={visit} sitting={sitting} />;
  const left = leftWithoutQuorum(sitting);
  const prepares = mayWithAny(
    visit.viewer,
    convocationPermissions,
    'sitting.prepare',
    sitting.assembly.organisationId,
  );
  return (
    <>
      <DeclarationsToReview visit={visit} sitting={sitting} />
      <LateBudget visit={visit} sitting={sitting} />
      {convocation.unconvened ? (
        <Notice
          kind="warning"
          title={lateWords.title[visit.lang](convocation.unconvened)}
          text={lateWords.law[visit.lang]}
        >
          {prepares && (
            <p>
              <a href={visit.href(`${base}/convocation`)}>{lateWords.open[visit.lang]}</a>
            </p>
          )}
        </Notice>
      ) : null}
      {convocation.urgency === 'to_rule' && !sittingIsOver(sitting.state) && (
        <Notice kind="warning" title={w.urgencyTitle} text={w.urgencyLead}>
          {sitting.state === 'opened' && (
            <p>
              <a class="button" href={visit.href(`${base}/urgence`)}>
                {w.urgencyLink}
              </a>
            </p>
          )}
        </Notice>
      )}
      {convocation.notice === 'second' && !sittingIsOver(sitting.state) && (
        <Notice kind="info" text={w.notNeeded} />
      )}
      {left.length > 0 && (
        <Notice kind="info" text={w.secondHint(left.length)}>
          {prepares && (
            <p>
              <a class="button" href={visit.href(`${base}/seconde-convocation`)}>
                {w.secondLink}
              </a>
            </p>
          )}
        </Notice>
      )}
    </>
  );
}

/** An item may be declared a budget after the convocation left: the desks warn until it is voted. */
function LateBudget({ visit, sitting }: { visit: Visit; sitting: SittingNow }) {
  const { convocation, plannedAt, profile } = sitting;
  if (convocation === null || plannedAt === null || sittingIsOver(sitting.state)) return null;
  const items = sitting.items
    .filter((item) => item.kind === 'initial_budget' && item.votes.length === 0)
    .map(({ rank, budgetSentOn = null }) => ({ rank, budgetSentOn, nature: 'initial_budget' as const }));
  const days = { sent: civilDay(convocation.sentAt), sitting: civilDay(plannedAt) };
  return (
    <NoticeWarnings
      visit={visit}
      warnings={noticeWarnings({ profile, notice: convocation.notice, items, ...days })}
    />
  );
}

export function WhenAndWhere({ lang, convocation }: { lang: Lang; convocation: Convocation }): VNode {
  const w = inLang(convocationWords, lang);
  return (
    <>
      <Fact term={w.when}>{formatInstant(convocation.plannedAt, lang)}</Fact>
      <Fact term={w.place}>
        {convocation.place}
        {convocation.venue === 'video' && ` (${w.byVideo})`}
      </Fact>
    </>
  );
}

interface ConvocationFactsProps {
  readonly visit: Visit;
  readonly slug: string;
  readonly convocation: Convocation;
}

/**
 * How a sitting was convened and when, what was frozen, and what the council said of the urgency. Behind closed doors, neither the
 * register nor the files, which are the public's.
 */
export function ConvocationFacts({ visit, slug, convocation }: ConvocationFactsProps) {
  const { lang } = visit;
  const w = inLang(convocationWords, lang);
  const base = `/conseil/seances/${slug}`;
  const isPublic = convocation.openTo === 'everybody';
  const number = w.registerNumber(convocation.number);
  return (
    <Panel id="convened" title={w.convenedTitle}>
      <p>{w.convened(w[convocation.notice], formatInstant(convocation.sentAt, lang))}.</p>
      {convocation.notice === 'second' && <Notice kind="info" text={w.notNeeded} />}
      <dl class="facts" data-kind="properties">
        <WhenAndWhere lang={lang} convocation={convocation} />
        <Fact term={w.clearDays}>
          {w.daysOf(convocation.clearDays, convocation.requiredDays)} ({citation(convocation.article, lang)})
        </Fact>
        <Fact term={w.members}>{convocation.members}</Fact>
        <Fact term={w.register}>
          {isPublic ? <a href={visit.href('/conseil/convocations')}>{number}</a> : number}
        </Fact>
        {convocation.followsSlug !== null && (
          <Fact term={w.follows}>
            <a href={visit.href(`/conseil/seances/${convocation.followsSlug}`)}>{w.followsLink}</a>
          </Fact>
        )}
        {convocation.replacesSlug !== null && (
          <Fact term={cancellationWords.replaces[lang]}>
            <a href={visit.href(`/conseil/seances/${convocation.replacesSlug}`)}>
              {cancellationWords.replacesLink[lang]}
            </a>
          </Fact>
        )}
        {owesCopy(convocation) && <Copy visit={visit} slug={slug} convocation={convocation} />}
        {convocation.notice === 'urgent' && <Urgency visit={visit} convocation={convocation} />}
        <Fact term={w.fingerprint}>
          <code class="hash">sha256:{convocation.agendaSha256}</code>
          {isPublic && (
            <>
              <br />
              <a href={visit.href(`${base}/ordre-du-jour.json`)}>{w.agendaJson}</a>
            </>
          )}
        </Fact>
      </dl>
      {isPublic && (
        <p>
          <a href={visit.href(`${base}.ics`)} data-turbo="false">
            {w.calendar}
          </a>
        </p>
      )}
    </Panel>
  );
}

/** When the municipal councillors were sent their copy. Those who prepare the sitting are led to the form. */
function Copy({ visit, slug, convocation: { copiedOn, organisationId } }: ConvocationFactsProps) {
  const w = inLang(copyWords, visit.lang);
  const prepares = mayWithAny(visit.viewer, convocationPermissions, 'sitting.prepare', organisationId);
  if (copiedOn === null && !prepares) return null;
  return (
    <div>
      <dt>
        {w.title} ({citation('L5211-40-2 CGCT', visit.lang)})
      </dt>
      <dd>
        {copiedOn === null ? w.notYet : w.sent(formatPartialDate(copiedOn, visit.lang))}{' '}
        {prepares && <a href={visit.href(`/conseil/seances/${slug}/convocation/copie`)}>{w.button}</a>}
      </dd>
    </div>
  );
}

function Urgency({ visit, convocation }: { visit: Visit; convocation: Convocation }) {
  const w = inLang(convocationWords, visit.lang);
  const { ruling, urgencyReason } = convocation;
  return (
    <>
      <Fact term={w.reason}>{urgencyReason}</Fact>
      <Fact term={w.ruling}>
        {ruling === null
          ? w.to_rule
          : `${w[ruling.outcome]}, ${formatInstant(ruling.at, visit.lang)}. ${ruling.account}`}
      </Fact>
    </>
  );
}

/** A refusal with the items it concerns and its article of law. The CGCT does not bind an association or a fund's committee. */
export function refusalSentence(
  lang: Lang,
  { code, ranks = [] }: Pick<ConvocationRefusal, 'code' | 'ranks'>,
  profile?: ProfileName,
): string {
  return (
    convocationRefusals[code][lang] +
    convocationWords.items[lang](ranks) +
    bracketed(profile === 'association' ? null : articleBehindRefusal(code), lang)
  );
}

export function withSentences(
  lang: Lang,
  done: Result<unknown, ConvocationRefusal>,
  profile?: ProfileName,
): Result<unknown, WordedRefusal> {
  return done.ok
    ? done
    : refuse(...done.refusals.map((one) => ({ ...one, sentence: refusalSentence(lang, one, profile) })));
}
