// Says what the neighbouring places would add, and adds one to the perimeter with its rows of the national lists.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import { assert, ok, refuse } from '#kit/base/result.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { progressField } from '#kit/jobs/job-request.ts';
import { territoryPerimeter } from '#register/actors/places/perimeter.queries.ts';
import { perimeterText } from '#register/actors/places/perimeter.rules.ts';
import { findTerritory, type NamedTerritory } from '#register/actors/places/territory-codes.rules.ts';
import { importAgain } from '#register/imports/national/again.page.ts';
import { nationalImports } from '#register/imports/national/queries.ts';
import { toDate } from '#register/observatory/benchmark/counts.rules.ts';
import { readComparisons } from '#register/observatory/benchmark/queries.ts';
import { findingsPath } from '#register/observatory/findings/kept.rules.ts';
import type { FindingsOffer, FollowPerimeter } from '#register/observatory/findings/offers.component.tsx';
import { setPerimeter } from '#register/observatory/settings/actions.ts';
import { moreRefusals, moreWords } from './messages.ts';
import { type Addition, nearbyPlaces } from './nearby.rules.ts';

function additionText({ list, companies, raised }: Addition, lang: Lang): string {
  const w = inLang(moreWords, lang);
  const funds = raised
    ? w.funds(formatShortAmount(BigInt(raised.cents), lang), raised.period === toDate ? '' : raised.period)
    : '';
  return w.adds(companies, funds, list.source.title);
}

/** Answers the page to go to: that of a list which has a question about its new rows, if there is one. */
async function widen(visit: Visit, added: NamedTerritory, follow: FollowPerimeter): Promise<string> {
  const { ctx, viewer } = visit;
  const before = await territoryPerimeter(ctx, found(ctx.territory).id);
  const isOutside = ({ communes }: NamedTerritory): boolean =>
    !new Set(communes).isSubsetOf(new Set(added.communes));
  const after = [...before.filter(isOutside), added];
  const done = await setPerimeter(ctx, viewer, perimeterText(after));
  assert(done.ok, 'places are read back from their own text');
  await follow(visit, before, after);
  const waiting: (string | null)[] = [];
  for (const { one, file } of await nationalImports(ctx))
    if (file) waiting.push(await importAgain(visit, one, file));
  return waiting.find(Boolean) ?? findingsPath;
}

export function perimeterOffer(follow: FollowPerimeter): FindingsOffer {
  const widenForm = fieldForm({
    load: (visit: Visit) => hiddenField(visit, 'place'),
    form: ({ lang }, place) => ({
      path: findingsPath,
      hidden: { ...progressField, act: 'widen', place },
      button: { label: moreWords.widen[lang], kind: 'secondary' },
      data: { turbo: 'false' },
    }),
    act: async (visit, place) => {
      const isOffered = nearbyPlaces(await readComparisons(visit.ctx)).some(({ code }) => code === place);
      const added = isOffered && findTerritory(place);
      return added ? ok(await widen(visit, added, follow)) : refuse('NOT_NEARBY' as const);
    },
    refusals: moreRefusals,
    next: (path: string) => path,
    back: () => findingsPath,
  });
  const draw = async (visit: Visit): Promise<VNode | null> => {
    const { ctx, lang, href } = visit;
    const w = inLang(moreWords, lang);
    const places = nearbyPlaces(await readComparisons(ctx));
    if (places.length === 0) return null;
    const gone = (await nationalImports(ctx)).filter(({ file }) => !file);
    return (
      <>
        <h3>{w.nearby}</h3>
        {places.map(({ code, name, population, additions }) => (
          <div key={code} class="stack" data-gap="small">
            <p>
              <strong>{name}</strong>, {w.inhabitants(population)}
            </p>
            <ul>
              {additions.map((one) => (
                <li key={one.list.key}>{additionText(one, lang)}</li>
              ))}
            </ul>
            <widenForm.Form visit={visit} thing={code} about={name} />
          </div>
        ))}
        <p class="muted">
          {[w.widenHint, ...gone.map(({ one }) => w.notKept(one.source.title))].join(' ')}{' '}
          <a href={href('/territoire/perimetre/modifier')}>{w.editPerimeter}</a>
        </p>
      </>
    );
  };
  return { act: 'widen', draw, postOn: widenForm.postOn };
}
