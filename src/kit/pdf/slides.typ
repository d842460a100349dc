// Draws slides (`slide-layout.ts`). It follows `shapes.typ`.
#set page(width: 960pt, height: 540pt, margin: 0pt, background: none, footer: none)
#set par(leading: 0pt, spacing: 0pt)

#let slide-title(it, is-cover) = {
  let body = styled(it)
  show heading: set par(leading: 0pt)
  show heading: one => block(one.body)
  show title: one => block(one.body)
  set align(aligned(it))
  if is-cover { title(body) } else { heading(level: 1, body) }
}

#let slide-table(it) = {
  let rows = it.rows.map(row => row.cells.map(cell => table.cell(align: aligned(cell), inset: (x: 0.35 * cell.size * 1pt), stroke: (bottom: 1pt + rgb(row.rule)), styled(cell))))
  if it.hasHead { rows.at(0) = table.header(..rows.at(0)) }
  table(columns: it.widths.map(w => w * 1pt), rows: it.rows.map(row => row.h * 1pt), stroke: none, ..rows.flatten())
}

#let slide-shape(it, is-cover) = if it.kind == "table" { placed(it, slide-table(it)) } else if it.kind == "text" and it.role == "title" and it.text.trim() != "" {
  placed(it, slide-title(it, is-cover))
} else { draw-shape(it) }

// A chart or a timeline is one figure, whose alternative text gives its values.
#for (rank, slide) in data.slides.enumerate() {
  page(fill: rgb(slide.fill), for part in slide.parts {
    let shapes = for it in part.shapes { slide-shape(it, rank == 0) }
    if part.kind in ("chart", "timeline") and part.alt != "" {
      place(top + left, figure(alt: part.alt, numbering: none, block(width: 960pt, height: 540pt, shapes)))
    } else if part.kind == "points" {
      for it in part.shapes.filter(it => it.kind == "box") { slide-shape(it, false) }
      list(marker: [], body-indent: 0pt, indent: 0pt, spacing: 0pt, ..part.shapes.filter(it => it.kind == "text").map(it => block(height: 0pt, slide-shape(it, false))))
    } else { shapes }
  })
}
