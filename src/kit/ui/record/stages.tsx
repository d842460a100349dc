import type { VNode } from 'preact';
import { inLang, type Lang } from '../../base/i18n.ts';

export interface Stage {
  readonly label: string;
  /** The day of a stage that is done, who is awaited for the current one, or a deadline. */
  readonly detail?: string | null | undefined;
  /** Several may be `current` at once. `stopped` is where a refusal or a withdrawal ended the procedure. */
  readonly state: 'done' | 'current' | 'to-come' | 'stopped';
  readonly href?: string | undefined;
}

const words = {
  stages: { fr: 'Étapes', en: 'Stages' },
  position: {
    fr: (rank: number, count: number): string => `Étape ${rank} sur ${count} : `,
    en: (rank: number, count: number): string => `Step ${rank} of ${count}: `,
  },
  done: { fr: 'terminée', en: 'done' },
  current: { fr: 'en cours', en: 'in progress' },
  'to-come': { fr: 'à venir', en: 'to come' },
  stopped: { fr: 'arrêtée', en: 'stopped' },
};

interface Props {
  readonly lang: Lang;
  readonly stages: readonly Stage[];
}

/** Where a record stands. In a page's header, a narrow screen shows only the line of the current stage. */
export function Stages({ lang, stages }: Props): VNode | null {
  const w = inLang(words, lang);
  const shown = currentStage(stages);
  if (!shown) return null;
  return (
    <div class="stages">
      <ol aria-label={w.stages}>
        {stages.map(({ label, detail, state, href }) => (
          <li key={label} data-state={state}>
            <b>{href ? <a href={href}>{label}</a> : label}</b>
            <span class="visually-hidden"> ({w[state]})</span> {detail && <span>{detail}</span>}
          </li>
        ))}
      </ol>
      <p data-state={shown.state}>
        {w.position(stages.indexOf(shown) + 1, stages.length)}
        <b>{shown.label}</b>
        {shown.detail && ` · ${shown.detail}`}
      </p>
    </div>
  );
}

function currentStage(stages: readonly Stage[]): Stage | undefined {
  return (
    stages.find(({ state }) => state === 'current' || state === 'stopped') ??
    stages.findLast(({ state }) => state === 'done') ??
    stages[0]
  );
}
