import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact, Unknown } from '#kit/ui/fact.tsx';
import { formatSiren } from '#sirene/public.ts';
import type { Actor } from '../core/actor.rules.ts';
import { broadKindName } from '../core/unknown-size.rules.ts';
import { SourceLine } from '../sources/citation.component.tsx';
import { questionWords } from './question.messages.ts';
import { rankKey } from './rank.rules.ts';

/** The actor on its side of the question: what the territory says of it, and where that was read. */
export function MatchActor({ visit, actor }: { visit: Visit; actor: Actor }) {
  const { lang } = visit;
  const w = inLang(questionWords, lang);
  return (
    <section class="panel" aria-labelledby="acteur">
      <h2 class="panel-title" id="acteur">
        {w.actorTitle}
      </h2>
      <dl class="facts">
        <Fact term={w.otherNames}>
          {actor.otherNames.length === 0 ? (
            <Unknown text={w.none} />
          ) : (
            <bdi>{actor.otherNames.join(', ')}</bdi>
          )}
        </Fact>
        <Fact term={w.kind}>{broadKindName(actor.kind)[lang]}</Fact>
        <Fact term={w.place}>{actor.commune ?? <Unknown text={w.unknown} />}</Fact>
        <Fact term={w.website}>
          {actor.website === null ? <Unknown text={w.unknown} /> : <bdi>{actor.website}</bdi>}
        </Fact>
        <Fact term={w.siren}>
          {actor.siren === null ? <Unknown text={w.unknown} /> : formatSiren(actor.siren)}
        </Fact>
        <Fact term={w.links}>{formatNumber(actor.relationCount, lang)}</Fact>
        <Fact term={w.source}>
          <SourceLine source={actor.source} lang={lang} />
        </Fact>
      </dl>
      <p>
        <a href={visit.href(`/acteurs/${actor.slug}`)}>{w.profile}</a>
      </p>
    </section>
  );
}

/** What each key does, and the switch that turns them all off (WCAG 2.1.4); shown by the script that makes them work. */
export function MatchKeys({ visit, some, refusable }: { visit: Visit; some: number; refusable: number }) {
  const w = inLang(questionWords, visit.lang);
  return (
    <div class="panel" data-match-legend="yes" hidden>
      <h3>{w.keysTitle}</h3>
      <div class="choice">
        <input type="checkbox" id="match-keys" checked />
        <label for="match-keys">{w.keysOn}</label>
      </div>
      <ul class="row">
        {some > 0 && (
          <>
            <li>
              <kbd>1</kbd>
              {some > 1 && (
                <>
                  {' '}
                  {w.keyTo} <kbd>{rankKey(Math.min(some, 9) - 1)}</kbd>
                </>
              )}
              {some > 9 && (
                <>
                  , <kbd>{rankKey(9)}</kbd>
                  {some > 10 && (
                    <>
                      {' '}
                      {w.keyTo} <kbd>{rankKey(some - 1)}</kbd>
                    </>
                  )}
                </>
              )}{' '}
              {w.keyChoose}
            </li>
            <li>
              <kbd>a</kbd> {w.keyOr} <kbd>{w.keyEnter}</kbd> {w.keyAccept}
            </li>
          </>
        )}
        {refusable > 0 && (
          <li>
            <kbd>r</kbd> {w.keyRefuse}
          </li>
        )}
        <li>
          <kbd>n</kbd> {w.keyNotUnit}
        </li>
        <li>
          <kbd>l</kbd> {w.keyLater}
        </li>
      </ul>
    </div>
  );
}
