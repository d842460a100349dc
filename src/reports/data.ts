import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { coreData } from './core/data.ts';
import { editingData } from './editing/data.ts';

export const reportsData: readonly DataDeclaration[] = [editingData, coreData];
