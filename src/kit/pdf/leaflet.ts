import type { Brochure, CompanySheet } from './brochure.ts';
import type { DossierBlock } from './dossier.ts';

/** A brochure that is only made as a PDF. It may also hold a dossier's data blocks, and companies. */
export interface Leaflet extends Omit<Brochure, 'blocks'> {
  readonly blocks: readonly (
    | Brochure['blocks'][number]
    | Extract<DossierBlock, { kind: 'data' | 'numberedNotes' }>
    | CompanySheet
  )[];
}
