import type { VNode } from 'preact';
import { Fold } from '#kit/ui/fold.tsx';
import { type DraftField, type JsonObject, under } from '../../model/draft-field.rules.ts';
import { frameFields } from '../calls/call-fields.rules.ts';
import { draftCallWords } from '../calls/editor.messages.ts';
import { DraftFields, type Drawn } from './fields.component.tsx';

const folds = ['procedure', 'scoring', 'labelTypes'] as const;
type FoldName = (typeof folds)[number];

const foldOfField: Readonly<Record<string, FoldName>> = {
  numerusClausus: 'procedure',
  parameters: 'procedure',
  scale: 'scoring',
  threshold: 'scoring',
  expertises: 'scoring',
  variants: 'labelTypes',
};

interface Props {
  readonly drawn: Drawn;
  readonly value: JsonObject;
  /** The path of each field to fix; null for a fault of the whole page. */
  readonly faulty: readonly (string | null)[];
}

/** A call's name and dates, then its other settings in folds that a fault opens. */
export function CallSettings({ drawn, value, faulty }: Props): VNode {
  // Only a correction must say what it changes.
  const isFirst = under(drawn.file, 'version') === 1;
  const foldOf = (name = ''): FoldName | undefined =>
    name === 'effect' && isFirst ? 'procedure' : foldOfField[name];
  const fieldsIn = (fold?: FoldName): DraftField[] => frameFields.filter(({ name }) => foldOf(name) === fold);
  return (
    <>
      <DraftFields drawn={drawn} fields={fieldsIn()} value={value} />
      {folds.map((fold) => (
        <Fold
          key={fold}
          title={draftCallWords[fold][drawn.visit.lang]}
          open={faulty.some((path) => path === null || foldOf(path.split('.')[0]) === fold)}
          compact
        >
          <DraftFields drawn={drawn} fields={fieldsIn(fold)} value={value} />
        </Fold>
      ))}
    </>
  );
}
