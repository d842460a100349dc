import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { editingData } from './editing/data.ts';

export const reportsData: readonly DataDeclaration[] = [editingData];
