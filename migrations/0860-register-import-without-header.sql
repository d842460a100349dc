-- A file whose first row is data has -1 as the line of its header.
alter table register.import drop constraint import_header_line_check;
alter table register.import add constraint import_header_line_check check (header_line > 0 or header_line = -1);
