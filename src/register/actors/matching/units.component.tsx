import { inLang, type Lang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { formatSiren } from '#sirene/public.ts';
import type { Actor, ActorName } from '../core/actor.rules.ts';
import { ActorLink } from '../core/actor-link.component.tsx';
import { matchPermissions } from '../core/permissions.ts';
import { isOpen } from '../model/match-state.rules.ts';
import { LinkReasons, reasonText, scoreText, UnitState } from './candidates.component.tsx';
import { matchingWords, methodWords } from './messages.ts';
import { noUnitWords, unitLinkWords } from './units.messages.ts';
import type { ActorUnits, UnitLink } from './units.queries.ts';

type Props = { visit: Visit; actor: Actor; units: ActorUnits };

/** The legal units of an actor: how each link was made, what the reference says now; or why there is none. */
export function ActorUnitsSection({ visit, actor, units }: Props) {
  const { lang } = visit;
  const w = inLang(unitLinkWords, lang);
  const { state, links } = units;
  const { siren } = actor;
  const rival =
    siren !== null && links.length > 0 && !links.some((one) => one.siren === siren) ? siren : null;
  return (
    <section class="stack" aria-labelledby="unites">
      <h2 id="unites">{w.title}</h2>
      {state !== 'linked_by_rule' && state !== 'linked_by_team' ? (
        <p>{noUnitWords[state][lang]}</p>
      ) : (
        <>
          <p>{w.lead}</p>
          <LinkTable visit={visit} links={links} />
          {links.some((one) => one.unit?.state === 'ceased') && <Closed visit={visit} units={units} />}
          {rival !== null && (
            <p>
              <a href={visit.href(`/acteurs/${actor.slug}/valeurs#siren`)}>
                {w.otherShown(formatSiren(rival))}
              </a>
            </p>
          )}
        </>
      )}
      {may(visit.viewer, matchPermissions, 'match.decide') && (
        <TeamLinks visit={visit} actor={actor} units={units} />
      )}
    </section>
  );
}

function LinkTable({ visit, links }: { visit: Visit; links: readonly UnitLink[] }) {
  const { lang } = visit;
  const w = inLang(unitLinkWords, lang);
  return (
    <DataTable
      id="unites-liens"
      caption={w.caption}
      dense
      rows={links}
      columns={[
        {
          head: w.colUnit,
          cell: (one) => (
            <>
              {one.unit === null ? (
                formatSiren(one.siren)
              ) : (
                <a href={visit.href(`/repertoire/${one.siren}`)}>
                  <bdi>{one.unit.legalName ?? formatSiren(one.siren)}</bdi>
                </a>
              )}
              <br />
              <small class="muted">SIREN {formatSiren(one.siren)}</small>
              {one.sharedWith.length > 0 && <Shared visit={visit} sharing={one.sharedWith} />}
            </>
          ),
        },
        {
          head: w.colState,
          cell: (one) =>
            one.unit === null ? (
              <span class="unknown">{one.method === 'online' ? w.notHere : w.gone}</span>
            ) : (
              <UnitState unit={one.unit} lang={lang} />
            ),
        },
        {
          head: w.colHow,
          cell: (one) => (
            <>
              {methodWords[one.method][lang]}
              {one.score !== null && `, ${matchingWords.score[lang](scoreText(one.score, lang))}`}
              {one.reasons.length > 0 && <LinkReasons reasons={one.reasons} lang={lang} />}
              <small class="muted">
                {(one.method === 'online' ? w.decidedOnline : w.decided)(
                  formatDay(one.at, lang),
                  one.edition.title,
                  formatPartialDate(one.edition.publishedOn, lang),
                )}
              </small>
            </>
          ),
        },
        {
          head: w.colDates,
          cell: (one) => {
            const dates = [
              one.from === null ? null : w.from(formatPartialDate(one.from, lang)),
              one.until === null ? null : w.until(formatPartialDate(one.until, lang)),
            ].filter((said) => said !== null);
            return dates.length === 0 ? <span class="unknown">{w.noDates}</span> : dates.join(', ');
          },
        },
      ]}
    />
  );
}

function Shared({ visit, sharing }: { visit: Visit; sharing: readonly ActorName[] }) {
  const w = inLang(unitLinkWords, visit.lang);
  return (
    <p>
      <small>
        {w.shared} <Names visit={visit} actors={sharing} />
      </small>
    </p>
  );
}

function Names({ visit, actors }: { visit: Visit; actors: readonly ActorName[] }) {
  return actors.map((one, rank) => (
    <span key={one.slug}>
      {rank > 0 && ', '}
      <ActorLink visit={visit} actor={one} />
    </span>
  ));
}

/** A closed unit stays linked: who came after is proposed, not put in its place. */
function Closed({ visit, units }: { visit: Visit; units: ActorUnits }) {
  const w = inLang(unitLinkWords, visit.lang);
  return (
    <Notice kind="warning" text={w.closed}>
      {units.successors.length === 0 ? (
        <p>{w.noSuccessor}</p>
      ) : (
        <p>
          {w.successors} <Names visit={visit} actors={units.successors} />
        </p>
      )}
    </Notice>
  );
}

function TeamLinks({ visit, actor, units }: Props) {
  const w = inLang(unitLinkWords, visit.lang);
  return (
    <p class="row">
      {isOpen(units.state) && (
        <a data-turbo-prefetch="false" href={visit.href(`/acteurs/rapprochements/${actor.slug}`)}>
          {w.answerIt}
        </a>
      )}
      <a href={visit.href(`/acteurs/${actor.slug}/unites`)}>{w.add}</a>
      {units.links.length > 0 && <a href={visit.href('/acteurs/rapprochements/decisions')}>{w.undoWhere}</a>}
    </p>
  );
}

/** The legal units of an actor as data: codes, null for what is not known, and each reason as a code and in words. */
export function unitsJson({ state, links, successors }: ActorUnits, lang: Lang) {
  return {
    state,
    links: links.map((one) => ({
      siren: one.siren,
      legalName: one.unit?.legalName ?? null,
      unitState: one.unit?.state ?? null,
      ceasedOn: one.unit?.ceasedOn ?? null,
      method: one.method,
      score: one.score,
      reasons: one.reasons.map((reason) => ({ code: reason.code, said: reasonText(reason, lang) })),
      from: one.from,
      until: one.until,
      decidedOn: civilDay(one.at),
      reference: { title: one.edition.title, date: one.edition.publishedOn },
      sharedWith: one.sharedWith.map((actor) => actor.slug),
    })),
    successors: successors.map(({ slug, siren }) => ({ slug, siren })),
  };
}
