import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { countForLabel } from './queries.ts';

export const progressData: DataDeclaration = {
  download: { none: 'A copy of public figures that the directory’s files hold' },
  countForLabel,
  tables: { 'network.baseline': { plain: 'directory_id label_slug', text: 'content' } },
};
