import type { VNode } from 'preact';
import { Mark, MarksKey } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import {
  type AssemblyDescribed,
  type GroupDescribed,
  type GroupsDescribed,
  type GroupsDiscrepancy,
  groupsDiscrepancies,
} from '../assemblies/assembly.rules.ts';
import { assemblyWords } from '../assemblies/messages.ts';
import { findAssembly, listAssemblies } from '../assemblies/queries.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import { DeliberationCard } from '../deliberations/card.component.tsx';
import { latestDeliberations } from '../deliberations/queries.ts';
import { profileWords } from '../law/profile.messages.ts';
import { quorumOf } from '../law/quorum.rules.ts';
import { RuleSaid } from '../law/rule.component.tsx';
import { memberWords } from '../members/messages.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { SourceTitle } from '../model/source.component.tsx';
import { overviewWords } from './messages.ts';

type InLang = { readonly visit: Pick<Visit, 'lang'> };

/** The groups as one source describes them; seats bear their date, and what the source does not give is said. */
export function GroupsTable({ visit, description }: InLang & { description: GroupsDescribed }) {
  const w = inLang(assemblyWords, visit.lang);
  const { key, asOf, groups, source } = description;
  const day = asOf === null ? null : formatPartialDate(asOf, visit.lang);
  const mapped = groups.some((group) => group.mappedName !== null);
  const total = groups.reduce<number | null>(
    (sum, group) => (sum === null || group.seats === null ? null : sum + group.seats),
    0,
  );
  return (
    <div class="stack" data-gap="small">
      <h3 id={`d-${key}`}>
        {day === null ? w.noDate : w.asOf(day)}, {w.groupCount(groups.length)}
      </h3>
      <p>{description.note[visit.lang]}</p>
      <section class="table-scroll" aria-labelledby={`d-${key}`} tabindex={0}>
        <table class="table" data-density="dense">
          <thead>
            <tr>
              <th scope="col">{w.group}</th>
              <th scope="col">{mapped ? w.takenToBe : w.leaning}</th>
              <th scope="col" class="num">
                {day === null ? w.seats : w.seatsAsOf(day)}
              </th>
            </tr>
          </thead>
          <tbody>
            {groups.map((group) => (
              <GroupRow key={group.id} visit={visit} group={group} mapped={mapped} />
            ))}
          </tbody>
          {total !== null && (
            <tfoot>
              <tr>
                <th scope="row" colspan={2}>
                  {w.total}
                </th>
                <td class="num">{total}</td>
              </tr>
            </tfoot>
          )}
        </table>
      </section>
      <p class="muted">
        {w.source}
        {visit.lang === 'fr' ? '\u00a0: ' : ': '}
        <SourceTitle source={source} />
      </p>
    </div>
  );
}

function GroupRow({ visit, group, mapped }: InLang & { group: GroupDescribed; mapped: boolean }) {
  const w = inLang(assemblyWords, visit.lang);
  return (
    <tr>
      <th scope="row">{group.name}</th>
      {mapped ? (
        <td>
          {group.mappedName ?? <span class="unknown">{w.unknown}</span>}{' '}
          {group.mappingMark && <Mark visit={visit} mark={group.mappingMark} />}
        </td>
      ) : (
        <td lang="fr">{group.leaning ?? '–'}</td>
      )}
      <td class="num">{group.seats ?? <span class="unknown">{w.unknown}</span>}</td>
    </tr>
  );
}

/** Where the descriptions part, with the group that one leaves out and its seats at their date (GRE-07). */
export function Discrepancy({ visit, pair }: InLang & { pair: GroupsDiscrepancy }) {
  const w = inLang(assemblyWords, visit.lang);
  const { fewer, more, omitted } = pair;
  const names = omitted.map((group) =>
    group.seats === null || more.asOf === null
      ? group.name
      : w.omitted(group.name, group.seats, formatPartialDate(more.asOf, visit.lang)),
  );
  return (
    <Notice kind="warning">
      <p class="notice-title">
        <span class="notice-kind">{w.discrepancy}</span> {w.discrepancyTitle}
      </p>
      <p>{w.discrepancyText(fewer.groups.length, more.groups.length, names.join(', '))}</p>
    </Notice>
  );
}

/** GET /conseil: who sits, when they may decide, and how two sources describe the groups. */
export const showAssembly: Screen = async (visit) => {
  const assembly = await findAssembly(visit.ctx);
  const w = inLang(assemblyWords, visit.lang);
  const others = (await listAssemblies(visit.ctx)).some(
    (one) => one.openTo === 'everybody' && one.id !== assembly?.organisationId,
  );
  if (assembly === null) return noAssembly(visit, others);
  return page(visit, {
    title: w.council,
    description: w.lead(assembly.name),
    heading: {
      kicker: assembly.name,
      lead: w.lead(assembly.name),
      details: others && (
        <p>
          <a href={visit.href('/assemblees')}>{w.allAssemblies}</a>
        </p>
      ),
    },
    body: (
      <>
        <Numbers visit={visit} assembly={assembly} />
        <Latest visit={visit} latest={await latestDeliberations(visit.ctx, 2)} />
        <ul class="cards">
          <li class="card">
            <h2 class="card-title">
              <a href={visit.href('/conseil/membres')}>{memberWords.title[visit.lang]}</a>
            </h2>
            <p>{memberWords.cardHint[visit.lang]}</p>
          </li>
          <li class="card">
            <h2 class="card-title">
              <a href={visit.href('/conseil/seances')}>{w.sittings}</a>
            </h2>
            <p>{w.sittingsHint}</p>
          </li>
          <li class="card">
            <h2 class="card-title">
              <a href={visit.href('/conseil/deliberations')}>{w.deliberations}</a>
            </h2>
            <p>{w.deliberationsHint}</p>
          </li>
          <li class="card">
            <h2 class="card-title">
              <a href={visit.href(`/conseil/regles?assemblee=${assembly.slug}`)}>
                {profileWords.title[visit.lang]}
              </a>
            </h2>
            <p>{profileWords.cardHint[visit.lang]}</p>
          </li>
        </ul>
        <Fold title={overviewWords.groups[visit.lang]}>
          <Groups visit={visit} assembly={assembly} />
        </Fold>
        <Identifier visit={visit} assembly={assembly} />
        <MarksKey visit={visit} />
      </>
    ),
  });
};

type Props = { readonly visit: Visit; readonly assembly: AssemblyDescribed };

function Numbers({ visit, assembly }: Props) {
  const w = inLang(assemblyWords, visit.lang);
  const { required } = quorumOf({ inOffice: assembly.seats, present: 0, rule: assembly.quorum });
  const dated = assembly.renewedOn ?? assembly.descriptions.find((one) => one.asOf !== null)?.asOf ?? null;
  return (
    <ul class="columns" data-align="stretch">
      <li class="figure">
        <p class="figure-label">{w.members}</p>
        <p class="figure-value">
          <span class="figure-number">{assembly.seats}</span> <span class="figure-unit">{w.membersUnit}</span>
        </p>
        {dated !== null && <p class="figure-perimeter">{w.asOf(formatPartialDate(dated, visit.lang))}</p>}
      </li>
      <li class="figure">
        <p class="figure-label">{w.quorum}</p>
        <p class="figure-value">
          <span class="figure-number">{required}</span> <span class="figure-unit">{w.quorumUnit}</span>
        </p>
        <p class="figure-perimeter">
          <RuleSaid visit={visit} rule={assembly.quorum} />
        </p>
      </li>
    </ul>
  );
}

function Identifier({ visit, assembly }: Props): VNode {
  const w = inLang(assemblyWords, visit.lang);
  const mayIdentify = mayWithAny(
    visit.viewer,
    deliberationPermissions,
    'assembly.identify',
    assembly.organisationId,
  );
  return (
    <Fold title={overviewWords.identifier[visit.lang]} open={mayIdentify}>
      <div class="figure">
        <p class="figure-label">{w.siret}</p>
        <p class="figure-value">
          {assembly.siret === null ? (
            <span class="figure-number unknown">{w.unknown}</span>
          ) : (
            <span class="figure-number">{assembly.siret}</span>
          )}
        </p>
        {assembly.siretSource === null ? (
          <p class="unknown-reason">{w.siretWhy}</p>
        ) : (
          <p class="figure-perimeter">
            <SourceTitle source={assembly.siretSource} />
          </p>
        )}
        {mayIdentify && (
          <p>
            <a href={visit.href('/conseil/siret')}>{w.enterSiret}</a>
          </p>
        )}
      </div>
    </Fold>
  );
}

function Latest({ visit, latest }: { visit: Visit; latest: readonly Deliberation[] }): VNode | null {
  if (latest.length === 0) return null;
  return (
    <section aria-labelledby="latest">
      <h2 id="latest">{overviewWords.latest[visit.lang]}</h2>
      <div class="columns" data-align="stretch">
        {latest.map((one) => (
          <DeliberationCard key={one.id} visit={visit} deliberation={one} featured />
        ))}
      </div>
    </section>
  );
}

function Groups({ visit, assembly }: Props) {
  const w = inLang(assemblyWords, visit.lang);
  const { descriptions } = assembly;
  return (
    <section aria-labelledby="groups">
      <h2 id="groups">{descriptions.length > 1 ? w.groups : w.groupsOne}</h2>
      {descriptions.length === 0 && <p class="muted">{w.groupsNone}</p>}
      {groupsDiscrepancies(descriptions).map((pair) => (
        <Discrepancy key={pair.fewer.key + pair.more.key} visit={visit} pair={pair} />
      ))}
      <div class="columns">
        {descriptions.map((one) => (
          <GroupsTable key={one.key} visit={visit} description={one} />
        ))}
      </div>
    </section>
  );
}

function noAssembly(visit: Visit, others: boolean): Response {
  const w = inLang(assemblyWords, visit.lang);
  return page(visit, {
    title: w.council,
    heading: {},
    body: (
      <div class="empty">
        <h2>{w.empty}</h2>
        <p>{w.emptyHint}</p>
        {others && (
          <p>
            <a href={visit.href('/assemblees')}>{w.allAssemblies}</a>
          </p>
        )}
        <p>
          <a href={visit.href('/conseil/membres')}>{memberWords.title[visit.lang]}</a>
        </p>
      </div>
    ),
  });
}
