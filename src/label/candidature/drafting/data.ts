import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { labelDraftTopic } from './closing-drafts.queries.ts';

export const draftingData: DataDeclaration = { tables: {}, mail: [labelDraftTopic] };
