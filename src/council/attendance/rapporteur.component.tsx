import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { withdrawingRapporteurs } from '../model/rapporteur.rules.ts';
import { seatName } from '../model/seat-names.rules.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import { voiceWords } from '../sittings/voices.messages.ts';

interface Props {
  readonly lang: Lang;
  /** Where the rapporteur is changed, when that is another page. */
  readonly href?: string;
  readonly sitting: SittingNow;
  readonly items: readonly ItemNow[];
}

/** A warning for each of these items whose rapporteur must withdraw from it. */
export function RapporteurWarnings({ lang, href, sitting, items }: Props): VNode {
  return (
    <>
      {items.flatMap((item) =>
        withdrawingRapporteurs(sitting, item).map((seat) => (
          <Notice
            key={item.id + seat.id}
            kind="warning"
            text={voiceWords.rapporteurWithdraws[lang](seatName(seat, lang), item.rank)}
          >
            {href && (
              <p>
                <a href={href}>{voiceWords.replaceRapporteur[lang]}</a>
              </p>
            )}
          </Notice>
        )),
      )}
    </>
  );
}
