import type { VNode } from 'preact';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { FillLayersLink } from '#register/observatory/settings/layers.component.tsx';

const words = {
  hidden: {
    fr: 'Les colonnes qu’un import ajoute sont conservées, mais masquées dans le tableau et les formulaires.',
    en: 'The columns that an import adds are kept, but hidden in the table and the forms.',
  },
  choose: { fr: 'Choisir les colonnes affichées', en: 'Choose the columns shown' },
} as const;

/** What the team can do with the columns and tags that an import brought. */
export function NextSteps({ visit, columns }: { visit: Visit; columns: readonly MappedColumn[] }): VNode {
  const { ctx, viewer, lang } = visit;
  const hasOwn = columns.some(({ own }) => own);
  return (
    <>
      {hasOwn && may(viewer, registerPermissions, 'register.configure', ctx.territory?.id) && (
        <p>
          {words.hidden[lang]} <a href={visit.href('/territoire/colonnes/affichage')}>{words.choose[lang]}</a>
        </p>
      )}
      {(hasOwn || columns.some(({ field }) => field === 'domains')) && <FillLayersLink visit={visit} />}
    </>
  );
}
