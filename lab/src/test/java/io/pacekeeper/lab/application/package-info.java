/** The application that the fault lab breaks. Begin at {@code LabApplication}. */
package io.pacekeeper.lab.application;
