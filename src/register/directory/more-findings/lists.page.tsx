// Says which kinds of list would give findings that the territory's data cannot give.
import { inLang } from '#kit/base/i18n.ts';
import { nationalImports } from '#register/imports/national/queries.ts';
import { citesPublicSource } from '#register/imports/visibility/rules.ts';
import { readComparisons } from '#register/observatory/benchmark/queries.ts';
import type { FindingsOffer } from '#register/observatory/findings/offers.component.tsx';
import { proposedFindings } from '#register/observatory/findings/proposals.queries.ts';
import { moreWords } from './messages.ts';

const uploadPath = '/acteurs/imports/nouveau';

export const listsOffer: FindingsOffer = {
  act: 'lists',
  draw: async ({ ctx, lang, href }) => {
    const w = inLang(moreWords, lang);
    const lists = await readComparisons(ctx);
    // Without one, the page itself asks for a national list.
    if (lists.length === 0) return null;
    const findings = await proposedFindings(ctx);
    const lacking = [
      !lists.some(({ list }) => list.counts.subject !== 'funded' && list.counts.tags.length > 0) && w.sectors,
      !lists.some(({ country }) => Object.keys(country.tally.raised).length > 0) && w.funding,
      !findings.some(({ key }) => key === 'growth-jobs') && w.jobs,
      !lists.some(({ list }) => list.earlier) && w.later,
    ].filter((text) => text !== false);
    const uncited = (await nationalImports(ctx)).filter(
      ({ one, file }) => file && !citesPublicSource(one.source),
    );
    if (lacking.length + uncited.length === 0) return null;
    return (
      <>
        <h3>{w.lists}</h3>
        <ul>
          {uncited.map(({ one }) => (
            <li key={one.id}>
              <a href={href(`${uploadPath}?citer=${one.id}`)}>{w.cite(one.source.title)}</a>
            </li>
          ))}
          {lacking.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
        <p>
          <a class="button" data-kind="secondary" href={href(uploadPath)}>
            {w.importList}
          </a>
        </p>
      </>
    );
  },
};
