import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { AreaState } from '#kit/context/areas.ts';
import {
  erasedKinds,
  type KeptKind,
  keptKinds,
  type NameGround,
  nameGrounds,
} from '#kit/context/declaration-shape.ts';
import { isPursued, type Purpose } from '#kit/context/purposes.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { keptReasons, kindNames, nameGroundWords } from './kinds.messages.ts';
import { privacyWords, retentionWords } from './messages.ts';
import { retentionLines, retentionStart } from './periods.component.ts';
import type { Retention } from './retention.rules.ts';

export function RetentionNotice({ lang, retention }: { lang: Lang; retention: Retention }): VNode {
  return (
    <section class="prose" aria-labelledby="conservation">
      <h2 id="conservation">{retentionWords.title[lang]}</h2>
      <ul>
        {retentionLines(retention, lang).map(({ title, text }) => (
          <li key={title}>
            <strong>{title}.</strong> {text}
          </li>
        ))}
      </ul>
      {retention.countedFrom && <p>{retentionStart(retention, lang)}</p>}
    </section>
  );
}

/** The cases that arise only from these purposes. */
const casePurposes: Readonly<Partial<Record<KeptKind | NameGround, readonly Purpose[]>>> = {
  council: ['council'],
  minutes: ['council'],
  jury: ['jury'],
  label: ['labels', 'calls'],
  decision: ['labels'],
  funding: ['funding'],
  accounts: ['funding'],
};

interface ErasureProps {
  readonly lang: Lang;
  /** Why one person's name stays; without it, every case is listed. */
  readonly grounds?: readonly NameGround[];
  /** Leaves out the cases of the areas that are off. */
  readonly areas?: AreaState;
}

/** What an erasure removes and keeps, with the law. */
export function ErasureNotice({ lang, grounds, areas = {} }: ErasureProps): VNode {
  const arises = (one: KeptKind | NameGround): boolean =>
    casePurposes[one]?.some((purpose) => isPursued(areas, purpose)) ?? true;
  const listsCases = !grounds && nameGrounds.some(arises);
  const w = inLang(privacyWords, lang);
  const cases = (
    <ul>
      {(grounds ?? nameGrounds.filter(arises)).map((ground) => (
        <li key={ground}>{nameGroundWords[ground][lang]}</li>
      ))}
    </ul>
  );
  return (
    <>
      {grounds && grounds.length > 0 && (
        <Notice kind="warning" title={w.nameKept}>
          {cases}
        </Notice>
      )}
      <section class="prose" aria-labelledby="efface">
        <h2 id="efface">{w.erasedTitle}</h2>
        <ul>
          {erasedKinds.map((kind) => (
            <li key={kind}>
              {kind === 'account' && grounds?.length ? w.accountEmail : kindNames[kind][lang]}
            </li>
          ))}
          <li>{w.mailCancelled}</li>
        </ul>
      </section>
      <section class="prose" aria-labelledby="conserve">
        <h2 id="conserve">{w.keptTitle}</h2>
        <p>{w.keptLead}</p>
        <ul>
          {keptKinds.filter(arises).map((kind) => (
            <li key={kind}>
              <strong>{kindNames[kind][lang]}.</strong> {keptReasons[kind][lang]}
            </li>
          ))}
        </ul>
        {listsCases && <p>{w.nameKeptCases}</p>}
        {listsCases && cases}
      </section>
    </>
  );
}
