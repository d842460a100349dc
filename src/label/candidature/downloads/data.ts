import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { completeDossier, filedDossier } from './source.component.ts';

export const downloadsData: DataDeclaration = { tables: {}, documents: [filedDossier, completeDossier] };
