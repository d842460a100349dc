// What the site's other pages show of the network.

import type { VNode } from 'preact';
import { hasArea } from '#kit/context/areas.ts';
import type { Visit } from '#kit/http/visit.ts';
import { championsPath, networkPath } from '../model/member.rules.ts';
import { ProfileLink } from './companies.component.tsx';
import { companyWords } from './messages.ts';
import { membersIn } from './network.rules.ts';
import { readChampions, readNetwork } from './queries.ts';
import { searchCompanies } from './search.queries.ts';

const resultsShown = 5;

/** For a showcase without a cohort. Null when the network has no champion either. */
export async function networkChampionsLink({ ctx, lang, href }: Visit): Promise<VNode | null> {
  if (!hasArea(ctx, 'programme')) return null;
  if ((await readChampions(ctx, await readNetwork(ctx))).length === 0) return null;
  return (
    <a class="button" href={href(championsPath)}>
      {companyWords.champions[lang]}
    </a>
  );
}

/** For the site's search, which reads the directories of this site itself. Null without a result. */
export async function networkResults({ ctx, lang, href }: Visit, query: string): Promise<VNode | null> {
  if (!hasArea(ctx, 'programme')) return null;
  const members = membersIn(await readNetwork(ctx)).filter((one) => one.kind !== 'hosted');
  const { full, partial } = await searchCompanies(ctx, members, query);
  const companies = full.length > 0 ? full : partial;
  if (companies.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="network">
      <h2 id="network">{companyWords[full.length > 0 ? 'inNetwork' : 'partlyInNetwork'][lang]}</h2>
      <ul class="stack" data-gap="small">
        {companies.slice(0, resultsShown).map(({ main, listings }) => (
          <li key={`${main.memberId} ${main.slug}`}>
            <ProfileLink lang={lang} row={main} text={main.name} /> ·{' '}
            {listings.map((one) => one.member.name).join(', ')}
          </li>
        ))}
      </ul>
      <p>
        <a href={href(`${networkPath}?${new URLSearchParams({ q: query })}`)}>
          {companyWords.allResults[lang]}
        </a>
      </p>
    </section>
  );
}
