import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import type { ActorName } from '#register/public.ts';
import type { Candidature } from '../../../candidature/candidatures/queries.ts';
import { adoptedVotes } from '../../../candidature/commitments/resolutions.queries.ts';
import { type Building, readBuilding } from '../../../candidature/plan/team/building.queries.ts';
import { directoryLink } from '../../../candidature/plan/team/component.tsx';
import { mayEditTeam } from '../../../candidature/plan/team/editors.component.ts';
import { readLocalTeam } from '../../../candidature/plan/team/queries.ts';
import { type TeamPost, teamPath } from '../../../candidature/plan/team/rules.ts';
import { AreaLink } from '../../../core/area-link.component.tsx';
import { labelStates } from '../../../model/label-on.rules.ts';
import type { PlanPlace } from '../../../model/plan.rules.ts';
import { missionWords } from './messages.ts';

interface MissionParts {
  readonly leader: VNode | null;
  readonly isLeaderNamed: boolean;
  readonly building: VNode | null;
  readonly actions: readonly PageAction[];
}

export async function missionParts(visit: Visit, candidature: Candidature): Promise<MissionParts> {
  if (candidature.renews !== null) return { leader: null, isLeaderNamed: false, building: null, actions: [] };
  const w = inLang(missionWords, visit.lang);
  const team = await readLocalTeam(visit.ctx, candidature.id);
  const building = await readBuilding(visit.ctx, candidature.organisationId, team.building);
  const leader = team.posts.find((post) => post.isLeader);
  const mayEdit = mayEditTeam(visit.viewer, candidature);
  // Until the label, the place belongs to the private plan.
  const isPlaceShown = mayEdit || labelStates.includes(candidature.state);
  // A profile that is no longer public hides the name that the place took from it.
  const place = isPlaceShown && (building || team.building === null) ? team.place : null;
  const hasVotes = mayEdit && (await adoptedVotes(visit.ctx, candidature)).length > 0;
  const edit = { path: teamPath(candidature.slug), label: w.edit };
  const votes = { path: `/candidatures/${candidature.slug}/suivi/votes`, label: w.resolutions };
  return {
    leader: (
      <section aria-labelledby="direction">
        <h2 id="direction">{w.leader}</h2>
        {leader ? <Leader visit={visit} post={leader} /> : <p>{w.noLeader}</p>}
      </section>
    ),
    isLeaderNamed: Boolean(leader?.name),
    building: (
      <section aria-labelledby="batiment">
        <h2 id="batiment">{w.building}</h2>
        {building && <Premises visit={visit} building={building} place={place} />}
        {!building && place && <PlannedPlace visit={visit} place={place} />}
        {!building && !place && <p>{w.noBuilding}</p>}
      </section>
    ),
    actions: [...(mayEdit ? [edit] : []), ...(hasVotes ? [votes] : [])],
  };
}

function Leader({ visit, post }: { readonly visit: Visit; readonly post: TeamPost }): VNode {
  const w = inLang(missionWords, visit.lang);
  const { name, title, since, isFilled, source } = post;
  return (
    <dl class="facts">
      <Fact term={w.name}>{name ?? <span class="unknown">{isFilled ? w.unknown : w.toRecruit}</span>}</Fact>
      <Fact term={w.role}>
        <span lang="fr">{title}</span>
      </Fact>
      {since && <Fact term={isFilled ? w.since : w.planned}>{formatPartialDate(since, visit.lang)}</Fact>}
      {source && (
        <Fact term={w.source}>
          <span lang="fr">
            {source.url ? (
              <a href={source.url} rel="external">
                {source.name}
              </a>
            ) : (
              source.name
            )}
          </span>
        </Fact>
      )}
    </dl>
  );
}

interface PlaceProps {
  readonly visit: Visit;
  readonly place: PlanPlace | null;
}

function PlaceFacts({ visit: { lang }, place }: PlaceProps): VNode {
  const w = inLang(missionWords, lang);
  return (
    <>
      {place?.squareMetres && (
        <Fact term={w.area}>{`${formatNumber(place.squareMetres, lang)}\u00a0m²`}</Fact>
      )}
      {place?.provider && <Fact term={w.provider}>{place.provider}</Fact>}
    </>
  );
}

function PlannedPlace({ visit, place }: PlaceProps & { readonly place: PlanPlace }): VNode {
  const w = inLang(missionWords, visit.lang);
  return (
    <dl class="facts">
      <Fact term={w.place}>{place.name}</Fact>
      {place.opening && <Fact term={w.opened}>{formatPartialDate(place.opening, visit.lang)}</Fact>}
      <PlaceFacts visit={visit} place={place} />
    </dl>
  );
}

function Premises({ visit, building, place }: PlaceProps & { readonly building: Building }): VNode {
  const { lang } = visit;
  const w = inLang(missionWords, lang);
  const { territory, actor, occupants } = building;
  const opening = actor.activeFrom ?? place?.opening;
  const link = ({ slug, name }: ActorName): VNode => (
    <AreaLink visit={visit} path={scopedPath('territory', territory, `/acteurs/${slug}`)}>
      {name}
    </AreaLink>
  );
  return (
    <>
      <dl class="facts">
        <Fact term={w.place}>{link(actor)}</Fact>
        {actor.commune && <Fact term={w.town}>{actor.commune}</Fact>}
        {opening && <Fact term={w.opened}>{formatPartialDate(opening, lang)}</Fact>}
        {actor.activeUntil && <Fact term={w.closed}>{formatPartialDate(actor.activeUntil, lang)}</Fact>}
        <PlaceFacts visit={visit} place={place} />
      </dl>
      {occupants.length === 0 ? (
        <p>{w.noOccupants}</p>
      ) : (
        <>
          <h3>{w.occupants(occupants.length)}</h3>
          <ul>
            {occupants.map(({ from, fromDate }) => (
              <li key={from.slug}>
                {link(from)}{' '}
                {fromDate && <small class="muted">({w.arrived(formatPartialDate(fromDate, lang))})</small>}
              </li>
            ))}
          </ul>
        </>
      )}
      {directoryLink(visit, territory, '/territoire/acteurs', w.addOccupant, w.addOccupantHint)}
    </>
  );
}
